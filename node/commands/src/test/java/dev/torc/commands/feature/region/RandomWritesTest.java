package dev.torc.commands.feature.region;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Effort;
import dev.torc.peers.Large;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Commands of all kinds in three regions, whose events are lost, repeated and late, and whose clocks differ. Once all
 * is quiet, the regions have the same data.
 */
class RandomWritesTest {
    private static final int RUNS = Integer.getInteger("torc.region.runs", Effort.of(10, 50));
    private static final int STEPS = 400;
    private static final String KEYS = "text counter list set zset hash any";

    /** Commands, with K for a key, M for one of a few names, and N for a number. */
    private static final String[] COMMANDS = {
        "text: set K N|append K N|setrange K 3 N|del K|getdel K|set K N px N00|persist K|setnx K N",
        "counter: incr K|incrbyfloat K 0.N|incrby K N|decr K|incrby K N|set K N|del K|pexpire K N00",
        "list: rpush K M|lpop K|lset K 0 M|ltrim K 0 2|del K",
        "set: sadd K M M|srem K M|sadd K M|spop K|smove K any M|sadd K M M M|pexpire K N000",
        "zset: zadd K N M|zincrby K N M|zadd K incr 0.N M|zrem K M|zpopmin K|zadd K N M N M|zremrangebyrank K 0 0",
        "hash: hset K M N|hincrby K M N|hincrbyfloat K M 0.N|hdel K M|hset K M N M N|hpexpire K N00 fields 1 M|hpersist K fields 1 M",
        "any: sadd K M|set K N|incr K|hset K M N|del K|rename text K|copy set K replace|copy K counter|rpush K M",
    };

    private record Event(int to, String key, String bytes) {}

    private final List<Region> regions = new ArrayList<>();
    private final List<Event> underway = new ArrayList<>();
    private final StringBuilder story = new StringBuilder();
    private SplittableRandom random = new SplittableRandom();

    @Large
    @Test
    void regionsAgreeInTheEnd() {
        long first = Long.getLong("torc.seed", 1);
        for (String name : List.of("eu", "us", "ap")) {
            regions.add(new Region(name, "region-replicate", "*", "region-homes", "list eu"));
        }
        try {
            for (long seed = first; seed < first + RUNS; seed++) {
                random = new SplittableRandom(seed);
                story.setLength(0);
                for (int step = 0; step < STEPS; step++) {
                    step();
                }
                calmDown();
                compare("seed " + seed + " (-Dtorc.seed=" + seed + " -Dtorc.region.runs=1)");
                regions.forEach(region -> region.run("del " + KEYS));
                calmDown();
            }
        } finally {
            regions.forEach(Region::close);
        }
    }

    private void step() {
        Region region = regions.get(random.nextInt(regions.size()));
        region.commands.advance(random.nextInt(8));
        int action = random.nextInt(10);
        if (action < 5) {
            String[] line = COMMANDS[random.nextInt(COMMANDS.length)].split(": ");
            String[] commands = line[1].split("\\|");
            String command = filled(commands[random.nextInt(commands.length)], line[0]);
            tell(region, command, region.run(command));
        } else if (action < 8) {
            for (String key : KEYS.split(" ")) {
                send(region, key);
            }
        } else if (!underway.isEmpty()) {
            deliver(random.nextBoolean() ? underway.remove(random.nextInt(underway.size())) : underway.getLast());
        }
    }

    private String filled(String command, String key) {
        StringBuilder text = new StringBuilder();
        for (char c : command.toCharArray()) {
            switch (c) {
                case 'K' -> text.append(key);
                case 'M' -> text.append("member").append(random.nextInt(5));
                case 'N' -> text.append(random.nextInt(1, 9));
                default -> text.append(c);
            }
        }
        return text.toString();
    }

    private void tell(Region region, String what, String reply) {
        story.append(regions.indexOf(region))
                .append(" at ")
                .append(region.commands.nowMs() % 1_000_000)
                .append(": ")
                .append(what)
                .append(" -> ")
                .append(reply.replace("\r\n", " "))
                .append('\n');
    }

    private void send(Region from, String key) {
        String event = from.event(key);
        for (int to = 0; to < regions.size(); to++) {
            if (!event.isEmpty() && regions.get(to) != from && random.nextInt(5) > 0) {
                underway.add(new Event(to, key, event));
            }
        }
    }

    private void deliver(Event event) {
        String reply = regions.get(event.to).merge(event.key, event.bytes);
        tell(regions.get(event.to), "merges " + event.key, reply);
        assertThat(reply).as(story.toString()).isIn("0", "1");
    }

    /** Sets all clocks to the same time, and tells everybody everything. */
    private void calmDown() {
        long latest =
                regions.stream().mapToLong(each -> each.commands.nowMs()).max().orElseThrow();
        regions.forEach(each -> each.commands.advance(latest + 10_000 - each.commands.nowMs()));
        underway.forEach(this::deliver);
        underway.clear();
        for (int round = 0; round < 2; round++) {
            for (Region from : regions) {
                for (String key : KEYS.split(" ")) {
                    String event = from.event(key);
                    for (int to = 0; to < regions.size() && !event.isEmpty(); to++) {
                        deliver(new Event(to, key, event));
                    }
                }
            }
        }
    }

    private void compare(String run) {
        for (String key : KEYS.split(" ")) {
            String question = "debug digest-value " + key;
            for (Region region : regions) {
                assertThat(region.run(question))
                        .as("%s: %s in region %d%n%s", run, key, regions.indexOf(region), story)
                        .isEqualTo(regions.getFirst().run(question));
                assertThat(region.run("pexpiretime " + key))
                        .as("%s: expiry of %s in region %d%n%s", run, key, regions.indexOf(region), story)
                        .isEqualTo(regions.getFirst().run("pexpiretime " + key));
            }
        }
    }
}
