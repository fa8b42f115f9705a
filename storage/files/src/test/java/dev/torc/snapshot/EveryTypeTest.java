package dev.torc.snapshot;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import dev.torc.peers.Large;
import dev.torc.snapshot.rdb.DumpPayload;
import dev.torc.store.ChangeReplay;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.store.types.CollectionType;
import dev.torc.store.types.Dialect;
import dev.torc.store.types.OpaqueType;
import dev.torc.store.types.OpaqueTypes;
import dev.torc.store.types.ValueType;
import dev.torc.values.Kind;
import dev.torc.values.stream.StreamId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What must hold for each kind of collection and each opaque type. A new one is tested without a change here. */
class EveryTypeTest {
    /** A packed collection, and one that travels in several pieces. */
    private static final int[] SIZES = {3, 1_500};

    private static final String LONG = "x".repeat(200);

    @ParameterizedTest
    @EnumSource(Kind.class)
    void allPlacesAgreeOnItsNumberAndName(Kind kind) throws ReflectiveOperationException {
        CollectionType type = CollectionType.of(kind);

        assertThat(type.kind()).isEqualTo(kind);
        assertThat(Record.class.getField(kind.name()).getInt(null)).isEqualTo(type.number());
        assertThat(ValueType.named(type.name())).isEqualTo(type.plain());
    }

    @Large
    @ParameterizedTest
    @EnumSource(Kind.class)
    void itSurvivesARecordAPayloadEffectsAndADump(Kind kind) throws IOException {
        for (int size : SIZES) {
            try (HeldValue held = new HeldValue();
                    HeldValue other = new HeldValue()) {
                HeldValue.Digest digest = fill(held, kind, size).digest();
                assertThat(held.type()).as("in a record's header").isEqualTo(CollectionType.of(kind));
                assertThat(fill(other, kind, size - 1).digest()).isNotEqualTo(digest);

                other.read(Objects.requireNonNull(held.payload(Dialect.TORC, _ -> {})));
                assertThat(other.digest()).isEqualTo(digest);

                held.effects(0, new byte[] {'k'}, other::apply);
                assertThat(other.digest()).isEqualTo(digest);

                other.clear();
                try (PageHeap pages = new PageHeap(PageHeap.RANGE)) {
                    new RdbWalk(pages, 1).run(Data.source(dump(held)), other::read);
                }
                assertThat(other.digest()).isEqualTo(digest);
            }
        }
    }

    static List<OpaqueType> opaqueTypes() {
        return OpaqueTypes.ALL;
    }

    @ParameterizedTest
    @MethodSource("opaqueTypes")
    void anOpaqueTypeIsFoundByNumberAndNames(OpaqueType type) {
        assertThat(ValueType.of(type.number())).isEqualTo(type);
        assertThat(ValueType.named(type.name())).isEqualTo(type);
        assertThat(OpaqueTypes.ofModule(type.moduleName())).isEqualTo(type);
        assertThat(type.moduleName()).matches("[\\w-]{9}");
    }

    @ParameterizedTest
    @MethodSource("opaqueTypes")
    void anOpaqueValueSurvivesAPayloadEffectsAndADump(OpaqueType type) throws IOException {
        for (int bytes : new int[] {100, 300_000}) {
            try (HeldValue held = new HeldValue();
                    HeldValue other = new HeldValue();
                    PageHeap pages = new PageHeap(PageHeap.RANGE)) {
                HeldValue.Digest digest = OpaqueSamples.hold(held, type, OpaqueSamples.of(type, bytes))
                        .digest();
                assertThat(OpaqueSamples.hold(other, type, OpaqueSamples.of(type, bytes + 50))
                                .digest())
                        .isNotEqualTo(digest);

                byte[] payload = Objects.requireNonNull(held.payload(Dialect.TORC, _ -> {}));
                assertThat(DumpPayload.type(payload)).isEqualTo(type.number());
                assertThat(other.read(payload).digest()).isEqualTo(digest);

                List<HeldValue.Digest> steps = new ArrayList<>();
                held.effects(
                        0,
                        new byte[] {'k'},
                        effect -> steps.add(other.apply(effect).digest()));
                assertThat(steps).hasSize(bytes == 100 ? 1 : 3).endsWith(digest).containsOnlyOnce(digest);

                other.clear();
                new RdbWalk(pages, 1).run(Data.source(dump(held)), other::read);
                assertThat(other.digest()).isEqualTo(digest);
            }
        }
    }

    private static byte[] dump(HeldValue held) throws IOException {
        try (Data data = new Data(1)) {
            held.effects(0, new byte[] {'k'}, effect -> ChangeReplay.apply(data.keyspace, effect, new Key(), Data.NOW));
            return data.save(Data.PLAIN);
        }
    }

    private static HeldValue fill(HeldValue held, Kind kind, int size) throws IOException {
        if (kind == Kind.STREAM) {
            return held.readStream(stream -> {
                try (NativeBuffer word = NativeBuffer.copyOf(LONG)) {
                    for (int i = 1; i <= size; i++) {
                        stream.begin(1);
                        stream.field(word.address(), 4, word.address(), LONG.length());
                        stream.add(new StreamId(i, 0));
                    }
                }
            });
        }
        List<String> words = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            words.add((size > SIZES[0] ? LONG : "name") + i);
            if (kind.hasValue()) {
                words.add("value" + i);
            }
            if (kind.isScored()) {
                words.add(Long.toString(2 * Data.NOW + i));
            }
        }
        return held.readWords(
                kind, words.stream().map(word -> word.getBytes(US_ASCII)).toList());
    }
}
