package dev.torc.client.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.cluster.SlotHash;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClientRulesTest {
    private final PlacementRules rules = new PlacementRules("0,1,pqueue%3A,kschedule;0,2,i;3,4,p", 0);

    @ParameterizedTest
    @CsvSource({"queue:mail,1", "schedule,1", "lock:{queue:mail},1", "17,2", "9f3a07c1.reply,2", "lock:{DEADBEEF},2"})
    void aKeyUnderARuleHasItsHomeSlot(String key, int slot) {
        assertThat(rules.slot(key.getBytes(UTF_8))).isEqualTo(slot);
    }

    @ParameterizedTest
    @ValueSource(strings = {"schedules", "feed:1", "Deadbeef", "lock:{a}"})
    void otherKeysHaveTheirHashSlot(String key) {
        assertThat(rules.slot(key.getBytes(UTF_8))).isEqualTo(SlotHash.getSlot(key));
    }
}
