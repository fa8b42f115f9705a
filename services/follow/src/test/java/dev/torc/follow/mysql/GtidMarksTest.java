package dev.torc.follow.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.store.marks.Marks;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GtidMarksTest {
    private static final String A = "3e11fa47-71ca-11e1-9e33-c80aa9429562";
    private static final String B = "4e11fa47-71ca-11e1-9e33-c80aa9429562";

    private static Gtids set(String text) {
        return Dialect.MYSQL.parse(text);
    }

    private static Marks stored(Gtids gtids) {
        return Marks.parse(
                new GtidMarks(Marks.NONE).write("log", gtids, 7, false).toString());
    }

    @Test
    void runsJoinWhenTheirHoleCloses() {
        Gtids gtids = set(A + ":1-3:5:9-10");
        gtids.addAll(set(A + ":4:8"));
        assertThat(gtids.runs()).isEqualTo(set(A + ":1-5:8-10").runs()).hasSize(2);
        assertThat(gtids.containsAll(set(A + ":5-8"))).isFalse();
    }

    @Test
    void lowestMarksAreWhatAllShardsHave() {
        Marks lowest = stored(set(A + ":1-9:20-21:tag:1-4")).lowest(stored(set(A + ":1-7:20-30,\n" + B + ":1")));
        Gtids server = set(A + ":1-9:20-40:tag:1-4," + B + ":1-2");
        assertThat(new GtidMarks(lowest).read(server))
                .hasToString(set(A + ":1-7:20-21").toString());
        assertThat(lowest.heardMs()).isEqualTo(7);
    }

    @Test
    void transactionsThatTheServerLacksAreAGap() {
        Marks marks = stored(set(A + ":1-9," + B + ":1"));
        assertThat(new GtidMarks(marks).read(set(A + ":1-8," + B + ":1"))).isNull();
        assertThat(new GtidMarks(marks).read(set(A + ":1-9"))).isNull();
        assertThat(new GtidMarks(Marks.NONE).read(set(A + ":1-9"))).isNull();
    }

    @Test
    void marksAfterAGapEraseTheLostOrigins() {
        Marks old = stored(set(B + ":1-9"));
        Marks now = old.with(new GtidMarks(old).write("log", set(A + ":1"), 8, true));
        assertThat(new GtidMarks(now).read(set(A + ":1-2")))
                .hasToString(set(A + ":1").toString());
        assertThat(new GtidMarks(now).owesTables()).isTrue();
    }

    @Test
    void originsThatShareAPartitionAreToldApart() {
        Gtids many = Gtids.of(IntStream.range(1, 500)
                .mapToObj(i -> new Gtids.Run("0-" + i, 1, i))
                .toList());
        assertThat(new GtidMarks(stored(many)).read(many)).hasToString(many.toString());
    }

    @Test
    void placesGoOnBeyondFourGigabytes() {
        assertThat(new LogPlace(3, 0xFFFF_FF00L).advancedTo(16)).isEqualTo(new LogPlace(3, 0x1_0000_0010L));
    }
}
