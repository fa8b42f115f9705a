package dev.torc.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.Memory;
import dev.torc.store.KeyspaceModel.Choice;
import dev.torc.values.Collection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What a collection holds, in plain Java: random changes go to both. */
final class CollectionModel {
    private static final int[] TYPES = {Record.LIST, Record.SET, Record.SORTED_SET, Record.HASH, Record.STREAM};
    private static final int NAMES = 700;

    final int type;

    /** The elements, if the collection is a list. */
    private final List<String> list = new ArrayList<>();

    /** Members with their scores, or fields with their values, if the collection is no list. */
    private final Map<String, Object> map = new HashMap<>();

    CollectionModel(Choice choice) {
        type = TYPES[choice.below(TYPES.length)];
    }

    private boolean isMap() {
        return type == Record.HASH || type == Record.STREAM;
    }

    boolean isEmpty() {
        return list.isEmpty() && map.isEmpty();
    }

    void change(StoreFixture store, Choice choice, Collection real) {
        String name = "e".repeat(choice.below(20)) + choice.below(NAMES);
        long address = store.put(StoreFixture.bytes(name));
        if (type == Record.LIST) {
            changeList(choice, real, name, address);
        } else if (choice.below(3) == 0) {
            assertThat(real.remove(address, name.length())).isEqualTo(map.remove(name) != null);
        } else {
            Object value = type == Record.SET ? "" : isMap() ? name : (Object) (choice.below(90) / 2.0);
            boolean isNew = switch (type) {
                case Record.SET -> real.add(address, name.length());
                case Record.HASH, Record.STREAM -> real.put(address, name.length(), address, name.length());
                default -> real.put(address, name.length(), (double) value);
            };
            assertThat(isNew).isEqualTo(map.put(name, value) == null);
        }
    }

    private void changeList(Choice choice, Collection real, String element, long address) {
        int at = choice.below(list.size() + 1);
        int kind = choice.below(10);
        if (kind < 7 || at == list.size()) {
            real.insert(at, address, element.length());
            list.add(at, element);
        } else if (kind < 9) {
            real.replace(at, address, element.length());
            list.set(at, element);
        } else {
            int n = 1 + choice.below(list.size() - at);
            real.cut(at, n);
            list.subList(at, at + n).clear();
        }
    }

    void assertEquals(Collection real) {
        real.check();
        List<String> elements = new ArrayList<>();
        Map<String, Object> entries = new HashMap<>();
        for (int i = real.next(0); i >= 0; i = real.next(i + 1)) {
            long entry = real.entry(i);
            String name = Memory.toLatin1(real.name(entry), real.nameLength(entry));
            switch (type) {
                case Record.LIST -> elements.add(name);
                case Record.SET -> entries.put(name, "");
                case Record.HASH, Record.STREAM ->
                    entries.put(name, Memory.toLatin1(real.value(entry), real.valueLength(entry)));
                default -> entries.put(name, real.score(entry));
            }
        }
        assertThat(elements).isEqualTo(list);
        assertThat(entries).isEqualTo(map);
    }
}
