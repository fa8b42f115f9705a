package dev.torc.commands.feature.region;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys {@code p:…} stay in their region, and keys {@code r:…} are replicated. Both are shielded. */
class ShieldBetweenRegionsTest {
    private static final String[] SETTINGS = {"shield", "p:* r:*", "region-replicate", "r:*"};

    private final Region eu = new Region("eu", SETTINGS);
    private final Region us = new Region("us", SETTINGS);

    @AfterEach
    void close() {
        eu.close();
        us.close();
    }

    private static boolean has(Region region, String key) {
        return region.run("exists " + key).startsWith(":1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"del p:1", "set p:1 new", "del r:1"})
    void changeInAnotherRegionEndsOpenLoads(String change) {
        String key = change.split(" ")[1];
        us.run("get " + key);
        eu.run(change);
        eu.tell(us, key);

        us.run("set " + key + " old");

        assertThat(has(us, key)).isFalse();
    }

    @Test
    void tagOfAnotherRegionEndsOpenLoads() {
        us.run("get r:1");
        us.commands.advance(1);
        eu.commands.advance(1);
        eu.run("invalidate tag t");
        eu.tellHistory(us);

        us.run("set r:1 old tags 1 t");

        assertThat(has(us, "r:1")).isFalse();
    }

    @Test
    void regionsThatLoadAtOnceBothEndUpWithTheValue() {
        eu.run("get p:1");
        us.run("get p:1");
        eu.run("set p:1 v");
        eu.tell(us, "p:1");
        us.run("set p:1 v"); // not kept, since the event may have told of a change
        us.run("get p:1");
        us.run("set p:1 v");
        us.tell(eu, "p:1");

        assertThat(has(eu, "p:1")).isTrue();
        assertThat(has(us, "p:1")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"set r:1 old", "multi;set r:1 old;append r:1 er;exec", "set r:1 old;tag r:1 t"})
    void regionsAgreeOnAReplicatedKeyAfterADroppedSet(String requests) {
        us.run("get r:1");
        eu.run("del r:1");
        eu.tell(us, "r:1");
        eu.commands.advance(1);
        eu.run("set r:1 new");
        eu.tell(us, "r:1");
        us.commands.advance(2);

        for (String request : requests.split(";")) {
            us.run(request);
        }
        us.tell(eu, "r:1");
        eu.tell(us, "r:1");

        assertThat(us.run("get r:1")).isEqualTo(eu.run("get r:1")).doesNotContain("old", "er");
    }
}
