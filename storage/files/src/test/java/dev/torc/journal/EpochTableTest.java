package dev.torc.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class EpochTableTest {
    private static Epoch epoch(int number) {
        return new Epoch(number, 1000 + number);
    }

    /** Epoch numbers and their first positions, in turns. */
    private static EpochTable table(int... numbersAndPositions) {
        EpochTable table = EpochTable.EMPTY;
        for (int i = 0; i < numbersAndPositions.length; i += 2) {
            table = table.begin(epoch(numbersAndPositions[i]), numbersAndPositions[i + 1]);
        }
        return table;
    }

    private static long common(EpochTable a, long aEnd, EpochTable b, long bEnd) {
        long common = EpochTable.commonPosition(a, aEnd, b, bEnd);
        assertThat(EpochTable.commonPosition(b, bEnd, a, aEnd)).isEqualTo(common);
        return common;
    }

    @Test
    void aReplicaThatWasAwayGoesOnWhereItWas() {
        assertThat(common(table(1, 0), 80, table(1, 0, 2, 96), 200)).isEqualTo(80);
    }

    @Test
    void whatAPrimaryLostInACrashIsNotCommon() {
        // It came back with 96 of the 160 that its replica has, and wrote others.
        assertThat(common(table(1, 0), 160, table(1, 0, 2, 96), 200)).isEqualTo(96);
    }

    @Test
    void twoThatBothWentOnAsPrimaryHaveTheEpochBefore() {
        assertThat(common(table(1, 0, 2, 96), 300, table(1, 0, 3, 120), 200)).isEqualTo(96);
        EpochTable sameNumber = table(1, 0).begin(new Epoch(2, 77), 96);
        assertThat(common(table(1, 0, 2, 96), 300, sameNumber, 200)).isEqualTo(96);
    }

    @Test
    void nothingIsCommonWithoutACommonEpoch() {
        assertThat(common(table(1, 0), 80, table(2, 0), 80)).isEqualTo(EpochTable.GONE);
        assertThat(common(table(1, 0), 80, EpochTable.EMPTY, 80)).isEqualTo(EpochTable.GONE);
        assertThat(common(EpochTable.EMPTY, 0, EpochTable.EMPTY, 0)).isEqualTo(EpochTable.GONE);
    }

    @Test
    void anEpochWithoutFramesGivesItsPlaceToTheNext() {
        assertThat(table(1, 0, 2, 96, 3, 96)).isEqualTo(table(1, 0, 3, 96));
        assertThat(table(1, 0, 2, 96).at(88)).isEqualTo(epoch(1));
        assertThat(table(1, 0, 2, 96).at(96)).isEqualTo(epoch(2));
        assertThat(table(1, 8).at(0)).isEqualTo(Epoch.NONE);
    }

    @Test
    void twoThatPartedBeforeTheFirstFrameHaveTheirBeginning() {
        assertThat(common(table(1, 0), 80, table(1, 0, 2, 0), 160)).isEqualTo(0);
        assertThat(common(table(1, 96, 2, 96), 200, table(1, 96, 3, 96, 4, 96), 160))
                .isEqualTo(96);
        assertThat(table(1, 0, 2, 0).at(0)).isEqualTo(epoch(2));
    }

    @Test
    void theOldestAreForgotten() {
        EpochTable table = EpochTable.EMPTY;
        for (int i = 0; i < EpochTable.MAX + 5; i++) {
            table = table.begin(epoch(i + 1), 8L * i);
        }
        assertThat(table.entries()).hasSize(EpochTable.MAX);
        assertThat(table.entries().getFirst().epoch()).isEqualTo(epoch(6));
    }

    @Test
    void aTableThatNoLogCanHaveIsRefused() {
        EpochTable.Entry first = new EpochTable.Entry(epoch(1), 8);
        refuse(List.of(first, first, first), "expected: a multiple of 8 above 8");
        refuse(List.of(new EpochTable.Entry(epoch(1), 7)), "epoch at position 7");
        refuse(List.of(new EpochTable.Entry(epoch(1), -8)), "epoch at position -8");
        refuse(List.of(new EpochTable.Entry(new Epoch(1, 0), 8)), "without an id");
        List<EpochTable.Entry> many = new ArrayList<>();
        for (int i = 0; i <= EpochTable.MAX; i++) {
            many.add(new EpochTable.Entry(epoch(i + 1), 8L * i));
        }
        refuse(many, "at most " + EpochTable.MAX);
    }

    private static void refuse(List<EpochTable.Entry> entries, String reason) {
        assertThatThrownBy(() -> EpochTable.of(entries))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(reason);
    }
}
