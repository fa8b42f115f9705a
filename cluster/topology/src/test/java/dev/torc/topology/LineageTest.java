package dev.torc.topology;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.topology.Lineage.Evidence;
import dev.torc.topology.Lineage.Gap;
import dev.torc.topology.Lineage.Relation;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LineageTest {
    private static final String TEXT = "torc-lineage 1 900\ngap 10 500\ngap 502 900\nwaiting shard-1 incomplete\n";
    private static final Lineage LINEAGE = Lineage.decode(TEXT.getBytes(US_ASCII));

    @Test
    void itsTextIsStable() {
        Lineage expected =
                new Lineage(List.of(new Gap(10, 500), new Gap(502, 900)), 900, Map.of("shard-1", Evidence.INCOMPLETE));

        assertThat(LINEAGE).isEqualTo(expected);
        assertThat(expected.encode()).asString(US_ASCII).isEqualTo(TEXT);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "\n",
                "torc-lineage 2 0",
                "torc-lineage 1 0\ngap 1",
                "torc-lineage 1 0\nwaiting s maybe",
                "torc-lineage 1 0\nx"
            })
    void aDamagedTextIsRefused(String text) {
        assertThatThrownBy(() -> Lineage.decode(text.getBytes(US_ASCII))).isInstanceOf(MalformedException.class);
    }

    @ParameterizedTest
    @CsvSource({
        "10, n1, KNOWN",
        "11, n1, LOST",
        "499, n1, LOST",
        "501, n1, KNOWN",
        "901, n1, KNOWN",
        "902, n1, LOST",
        "10, n2, FOREIGN"
    })
    void aNodesTopologyIsKnownOnlyIfItsEpochWasIssued(long epoch, String node, Relation expected) {
        assertThat(LINEAGE.relation(topology(epoch, node), topology(901, "n1"))).isEqualTo(expected);
    }

    @Test
    void emptyManagersHaveLostEveryFormedTopology() {
        assertThat(Lineage.NONE.relation(topology(1, "n1"), Topology.EMPTY)).isEqualTo(Relation.LOST);
        assertThat(Lineage.NONE.relation(Topology.EMPTY, topology(1, "n1"))).isEqualTo(Relation.KNOWN);
    }

    private static Topology topology(long epoch, String node) {
        String text = """
                torc-topology 2 %d
                node %s 1 127.0.0.1 6379 0 - -
                shard shard-1 1 1 %2$s - served
                slots 16384*0
                """;
        return TopologyFormat.decode(text.formatted(epoch, node).getBytes(US_ASCII));
    }
}
