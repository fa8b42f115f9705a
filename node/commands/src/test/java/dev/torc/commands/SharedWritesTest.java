package dev.torc.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.feature.stats.CommandStats;
import dev.torc.peers.Large;
import dev.torc.store.eviction.EvictionPolicy;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A number that all threads change makes its cache line travel between the cores. Commands on a hot key change only one
 * such number, which lies beside the lock. The test compares before and after, so it does not see the lock, nor the
 * record outside the heap.
 */
@Large
class SharedWritesTest {
    @ParameterizedTest
    @CsvSource({"get,hot,hits", "get,absent,misses", "incr,hot,changes"})
    void threadsShareOnlyTheCounterBesideTheLock(String command, String key, String counter) throws Exception {
        try (CommandFixture commands = new CommandFixture()) {
            commands.keyspace().memory().maxmemory(1 << 30);
            commands.keyspace()
                    .memory()
                    .evictionPolicy(EvictionPolicy.ALLKEYS_TINYLFU, 5, 10, 1, CommandFixture.START_MS);
            commands.run("set", "hot", "1000000");
            for (int i = 0; i < 600_000; i++) { // the samples of loads and prefixes include all of a quiet server
                commands.run(command, key);
            }

            Set<String> byAll = changedByANewThread(commands, command, key);
            for (int i = 0; i < 3; i++) {
                byAll.retainAll(changedByANewThread(commands, command, key));
            }
            assertThat(byAll).singleElement().asString().endsWith("." + counter);
        }
    }

    private static Set<String> changedByANewThread(CommandFixture commands, String... words) throws Exception {
        Map<String, Number> before = new Numbers(commands.server()).byPath;
        Thread.ofPlatform().start(() -> commands.run(words)).join();
        Map<String, Number> after = new Numbers(commands.server()).byPath;
        after.entrySet().removeAll(before.entrySet());
        return new HashSet<>(after.keySet());
    }

    /** All numbers that an object leads to, except those that belong to one event loop or client. */
    private static final class Numbers {
        private final Map<String, Number> byPath = new HashMap<>();
        private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

        Numbers(Object root) throws IllegalAccessException {
            visit("server", root);
        }

        private void visit(String path, Object object) throws IllegalAccessException {
            switch (object) {
                case null -> {}
                case CommandStats _, Client _, CommandFixture _ -> {}
                case Number number -> byPath.put(path, number.longValue());
                case Map<?, ?> map -> visit(path, map.values());
                case Collection<?> all -> visit(path, all.toArray());
                default -> {
                    if (seen.add(object)) {
                        visitParts(path, object);
                    }
                }
            }
        }

        private void visitParts(String path, Object object) throws IllegalAccessException {
            Class<?> type = object.getClass();
            for (int i = 0; type.isArray() && i < Math.min(1024, Array.getLength(object)); i++) {
                visit(path + "[" + i + "]", Array.get(object, i));
            }
            for (; type.getName().startsWith("dev.torc."); type = type.getSuperclass()) {
                for (Field field : type.getDeclaredFields()) {
                    if (!Modifier.isStatic(field.getModifiers())) {
                        field.setAccessible(true);
                        visit(path + "." + field.getName(), field.get(object));
                    }
                }
            }
        }
    }
}
