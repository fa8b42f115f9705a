package dev.torc.values.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.Memory;
import dev.torc.peers.Large;
import dev.torc.values.opaque.DamagedValueException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A small change of a large document reads little, and gives the journal little. */
class EditCostTest {
    private static final int PATCH_MAX = 3500;
    private static final int PARTS = 50;

    private final StoredDocument stored = new StoredDocument("null");
    private final StoredDocument copy = new StoredDocument("null");
    private final StoredDocument value = new StoredDocument(Samples.product(7));

    @AfterEach
    void close() {
        stored.close();
        copy.close();
        value.close();
    }

    private void fill(int size) {
        stored.set("{\"list\":" + Samples.array(size, Samples::product) + ",\"map\":"
                + Samples.object(size, Samples::product) + ",\"log\":\"" + "x".repeat(20 * size) + "\"}");
    }

    private Map<String, Consumer<Edits>> changes(int size) {
        int middle = size / 2;
        Document from = value.document;
        Map<String, Consumer<Edits>> all = new LinkedHashMap<>();
        all.put("overwrite", edits -> edits.replace(stored.place("list", middle, "inStock"), false));
        all.put("grow", edits -> edits.replace(stored.place("list", middle, "id"), from, value.root()));
        all.put("shrink", edits -> edits.replace(stored.place("list", middle / 2), 0L));
        all.put("append", edits -> edits.insert(stored.place("list"), size, from, value.root()));
        all.put("prepend", edits -> edits.insert(stored.place("list"), 0, from, value.root()));
        all.put("pop", edits -> edits.remove(stored.place("list", middle + 100)));
        all.put("trim", edits -> edits.removeRange(stored.place("list"), 0, size / 10));
        all.put("grow member", edits -> edits.replace(stored.place("map", "field" + middle, "id"), from, value.root()));
        all.put("add member", edits -> edits.add(stored.place("map"), "new".getBytes(UTF_8), from, value.root()));
        all.put("remove member", edits -> edits.remove(stored.place("map", "field" + middle / 2)));
        all.put("append text", edits -> edits.append(stored.place("log"), "more".getBytes(UTF_8)));
        return all;
    }

    @Test
    void patchesOf100KilobytesAreSmall() {
        fill(550);
        changes(550).forEach(this::assertSmallPatch);
    }

    @Large
    @Test
    void changesOf10MegabytesReadAndPatchLittle() {
        fill(55_000);
        changes(55_000).forEach((name, change) -> {
            assertThat(partsRead(change)).as(name).isBetween(1, 8);
            assertSmallPatch(name, change);
        });
    }

    private void assertSmallPatch(String name, Consumer<Edits> change) {
        stored.journaled = 0;
        assertThat(stored.edit(change)).as(name).isEqualTo(Edits.Result.PATCH);
        System.out.printf("%s: a patch of %d bytes for %d%n", name, stored.journaled, stored.value.length());
        assertThat(stored.journaled).as(name).isBetween(1L, name.equals("overwrite") ? 20L : PATCH_MAX);
        stored.document.check();
    }

    /** Destroys one part of the value after another, and counts the parts that a change misses. */
    private int partsRead(Consumer<Edits> change) {
        int length = stored.value.length();
        int read = 0;
        copy.value.of(stored.value.address(0, length), length);
        for (int part = 0; part < PARTS; part++) {
            Memory.fill(stored.value.address(part * (length / PARTS), length / PARTS), length / PARTS, 0xFF);
            try {
                stored.edit(change);
            } catch (DamagedValueException | IndexOutOfBoundsException e) {
                read++;
            }
            stored.value.of(copy.value.address(0, length), length);
        }
        return read;
    }

    @Large
    @Test
    void aDocumentThatGrowsFromNothingCostsTheSameForEachChild() {
        int size = 10_000;
        stored.set("{\"list\":[],\"map\":{},\"log\":\"\"}");
        for (int i = 0; i < size; i++) {
            int index = i;
            value.set(Samples.product(i));
            stored.edit(edits -> edits.insert(stored.place("list"), index, value.document, value.root()));
            stored.edit(edits ->
                    edits.add(stored.place("map"), ("field" + index).getBytes(UTF_8), value.document, value.root()));
            stored.edit(
                    edits -> edits.append(stored.place("log"), "x".repeat(20).getBytes(UTF_8)));
        }
        stored.document.check();
        long digest = stored.document.digest();
        int grown = stored.value.length();
        System.out.printf("grown to %d bytes with %d in the journal%n", grown, stored.journaled);
        assertThat(stored.journaled / (3 * size)).isLessThan(600);
        fill(size);
        assertThat(digest).isEqualTo(stored.document.digest());
        assertThat(grown).isLessThan(stored.value.length() * 8 / 5);
    }

    @Large
    @Test
    void aQueueKeepsItsSize() {
        stored.set(Samples.array(2000, _ -> Samples.product(7)));
        int fresh = stored.value.length();
        for (int i = 0; i < 10_000; i++) {
            stored.edit(edits -> {
                edits.remove(stored.place(0));
                edits.insert(stored.place(), 2000, value.document, value.root());
            });
            assertThat(stored.value.length()).isLessThan(fresh * 8 / 5);
        }
        stored.document.check();
    }

    @Large
    @Test
    void manyEditsWriteEachPageOnce() {
        stored.set(Samples.array(100_000, Samples::product));
        stored.edit(edits -> stored.document.forEach(stored.root(), 0, (index, product) -> {
            edits.replace(stored.place().child(index, product).child(2, stored.document.child(product, 2)), 0.1);
            return true;
        }));
        assertThat(stored.text())
                .isEqualTo(Samples.array(100_000, Samples::product).replaceAll("\\d+\\.5", "0.1"));
        assertThat(stored.journaled).isLessThan(stored.value.length() * 11L / 10);
    }

    @Test
    void aDocumentThatHasShrunkIsFlatAgain() {
        fill(100);
        stored.edit(edits -> {
            edits.clear(stored.place("list"));
            edits.clear(stored.place("map"));
            edits.remove(stored.place("log"));
        });
        assertThat(stored.value.length())
                .isEqualTo(copy.set("{\"list\":[],\"map\":{}}").value.length());
        assertThat(stored.edit(edits -> edits.clear(stored.place("list")))).isEqualTo(Edits.Result.UNCHANGED);
        assertThat(stored.edit(edits -> edits.remove(stored.place()))).isEqualTo(Edits.Result.GONE);
    }
}
