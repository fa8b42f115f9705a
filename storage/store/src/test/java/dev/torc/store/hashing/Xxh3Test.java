package dev.torc.store.hashing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.Memory;
import java.lang.foreign.Arena;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class Xxh3Test {
    /** Hashes of the first bytes of the sequence 3, 10, 17 …, from the reference implementation (xxHash 0.8). */
    @ParameterizedTest
    @CsvSource({
        "0, 2d06800538d394c2",
        "1, 13e608bc156defed",
        "3, a9088dda485b481c",
        "4, 6d9253b16c8b1ed3",
        "8, 60539db630471163",
        "9, feff668361d723a8",
        "16, b8c859b0f030b585",
        "17, 714a04408e79b80f",
        "32, 19ff4ee1d6ba1a55",
        "33, 3e44983ad21679c8",
        "64, 287eb1fa9e4be2c1",
        "65, 829218de4d798646",
        "96, f084e7cfbc624743",
        "97, 1daa83271a8e7b7c",
        "128, 67425a03650261bf",
        "129, c664bf3311c6abc4",
        "144, 606a17fa700bb932",
        "200, 746cd0025327bf5b",
        "240, 64556dc6b462a6cf",
        "241, 8beadd3a8874fe17",
        "256, 3c38817f6d79c0da",
        "1023, d26986a0b85dcc44",
        "1024, 9b81661c641c72b1",
        "1025, 806c2072ed713576",
        "1088, 2f8781e01841f0da",
        "2048, abe604813ba62ed1",
        "4999, 11fe9beb341ea18d",
    })
    void isWhatTheReferenceComputes(int length, String digest) {
        try (Arena arena = Arena.ofConfined()) {
            long bytes = arena.allocate(5000).address();
            for (int i = 0; i < length; i++) {
                Memory.putByte(bytes + i, 7 * i + 3);
            }
            assertThat(Xxh3.hash(bytes, length)).isEqualTo(Long.parseUnsignedLong(digest, 16));
        }
    }

    @Test
    void keepsLeadingZeros() {
        String text = "v8lf0c11xh8ymlqztfd3eeq16kfn4sspw7fqmnuuq3k3t75em5wdizgcdw7uc26nnf961u2jkfzkjytls2kwlj7626sd";
        try (Arena arena = Arena.ofConfined()) {
            assertThat(Xxh3.hash(arena.allocateFrom(text).address(), text.length()))
                    .isEqualTo(0x00006c38adf31777L);
        }
    }
}
