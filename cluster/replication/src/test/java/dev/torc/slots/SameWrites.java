package dev.torc.slots;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.server.RunningServer;
import dev.torc.server.TestClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Sends the same commands to two shards and to a single server, and compares the replies. */
final class SameWrites {
    private static final int KEYS = 300;
    private static final int LARGE = 5_000;

    private final String prefix;
    private final Random random;
    private final LongAdder commands;
    private long number;

    /** @param commands counts the commands that were sent */
    SameWrites(String prefix, long seed, LongAdder commands) {
        this.commands = commands;
        this.prefix = prefix;
        this.random = new Random(seed);
    }

    void run(TwoShards shards, RunningServer alone, AtomicBoolean done) throws IOException {
        try (RedirectedClient client = new RedirectedClient(shards);
                TestClient expected = alone.connect()) {
            for (String command : large()) {
                assertThat(client.ask(command)).isEqualTo(expected.ask(command));
            }
            while (!done.get()) {
                String command = next();
                assertThat(client.ask(command)).as(command).isEqualTo(expected.ask(command));
                commands.increment();
            }
        }
    }

    /** Returns commands that create large collections. Later commands change these while they are copied. */
    private List<String> large() {
        List<String> commands = new ArrayList<>();
        for (int from = 0; from < LARGE; from += 1_000) {
            int first = from;
            commands.add("hset " + prefix + "H" + elements(first, i -> " f" + i + " " + i));
            commands.add("rpush " + prefix + "L" + elements(first, i -> " element-" + i));
            commands.add("zadd " + prefix + "Z" + elements(first, i -> " " + i + " m" + i));
        }
        return commands;
    }

    private static String elements(int first, IntFunction<String> element) {
        return IntStream.range(first, first + 1_000).mapToObj(element).collect(Collectors.joining());
    }

    private String key(String type) {
        return prefix + type + random.nextInt(KEYS);
    }

    private String next() {
        number++;
        long soon = System.currentTimeMillis() + 3_600_000;
        return switch (random.nextInt(24)) {
            case 20 -> "hset " + prefix + "H f" + random.nextInt(2 * LARGE) + " " + number;
            case 21 -> "lset " + prefix + "L " + random.nextInt(LARGE / 2) + " v" + number;
            case 22 -> random.nextBoolean() ? "lpop " + prefix + "L" : "lpush " + prefix + "L p" + number;
            case 23 -> "zadd " + prefix + "Z " + random.nextInt(LARGE) + " m" + random.nextInt(LARGE);
            case 0 -> "del " + key("s");
            case 1 -> "getset " + key("s") + " v" + number;
            case 2 -> "append " + key("s") + " " + number;
            case 3 -> "setrange " + key("s") + " " + random.nextInt(500) + " r" + number;
            case 4 -> "pexpireat " + key("s") + " " + soon;
            case 5 -> "persist " + key("s");
            case 6 -> "incr " + key("n");
            case 7, 8 -> "rpush " + key("l") + " " + number;
            case 9 -> "lpop " + key("l");
            case 10 -> "lset " + key("l") + " 0 v" + number;
            case 11 -> "hset " + key("h") + " f" + random.nextInt(200) + " " + number;
            case 12 -> "hdel " + key("h") + " f" + random.nextInt(200);
            case 13 -> "zadd " + key("z") + " " + number + " m" + random.nextInt(200);
            case 14 -> "zincrby " + key("z") + " 1 m" + random.nextInt(200);
            case 15 -> "sadd " + key("e") + " " + random.nextInt(200);
            case 16 -> random.nextInt(100) == 0 ? "setrange " + key("b") + " 700000 " + number : "get " + key("s");
            case 17 -> "set " + key("s") + " v" + number + " px 3600000";
            default -> "set " + key("s") + " v" + number;
        };
    }
}
