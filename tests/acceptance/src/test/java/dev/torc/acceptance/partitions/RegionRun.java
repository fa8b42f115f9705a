package dev.torc.acceptance.partitions;

import static dev.torc.acceptance.partitions.SplitRegions.KAFKA;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.partitions.Hosts.Cut;
import dev.torc.acceptance.partitions.Hosts.Loss;
import dev.torc.peers.RespReply;
import dev.torc.relay.rule.OneRule;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/**
 * Plays rounds of faults on the links between two regions, while {@link OneRule} changes rows and checks each read.
 * Replicated values that nobody changes must be in both regions whenever these vouch for their data again.
 */
final class RegionRun {
    private enum Fault {
        /** A relay does not reach Kafka or its server. */
        BLACK_HOLE,
        ONE_WAY,
        FLAPPING,
        LOST_PACKETS,
        /** A relay is cut from Kafka until its server has forgotten what has changed. */
        LONGER_THAN_THE_BACKLOG,
        /** The same happens to both relays. */
        LONGER_THAN_BOTH_BACKLOGS;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    private static final List<Fault> SHORT = List.of(Fault.ONE_WAY, Fault.FLAPPING, Fault.LONGER_THAN_BOTH_BACKLOGS);

    /** Pause between two steps, which keeps the load small. */
    private static final long STEP_MS = 5;

    /** More than a server remembers, however small its backlog is set. */
    private static final int OVERFLOW_BYTES = 32 << 20;

    private final Random random;
    private final SplitRegions regions;
    private final Hosts hosts;
    private final OneRule rule;
    private final Figures figures = new Figures();

    /** Replicated keys that are written once. The value of each is its name. */
    private final List<String> kept = new ArrayList<>();

    private RegionRun(Path home, long seed) throws Exception {
        random = new Random(seed);
        regions = new SplitRegions(home);
        hosts = regions.hosts;
        rule = new OneRule(regions, new Random(random.nextLong()), 2);
    }

    /** @param args the directory, the seed, and the number of random rounds or 0 for the short form */
    public static void main(String[] args) {
        Path home = Path.of(args[0]);
        Sandbox.enter(home, () -> new RegionRun(home, Long.parseLong(args[1])).play(Integer.parseInt(args[2])));
    }

    private String play(int randomRounds) throws Exception {
        List<Fault> faults = new ArrayList<>(randomRounds == 0 ? SHORT : List.of(Fault.values()));
        for (int i = 0; i < randomRounds; i++) {
            faults.add(Fault.values()[random.nextInt(Fault.values().length)]);
        }
        calmDown();
        for (Fault fault : faults) {
            regions.names().forEach(this::writeValuesToKeep);
            stepFor(1_000);
            calmDown();
            rule.valuesMayGo(); // events may come twice
            long gaps = regions.gaps();
            play(fault);
            hosts.heal();
            tell("the network is whole");
            long returnNs = calmDown();
            if (fault == Fault.LONGER_THAN_THE_BACKLOG || fault == Fault.LONGER_THAN_BOTH_BACKLOGS) {
                assertThat(regions.gaps()).as("gaps that relays have found").isGreaterThan(gaps);
            }
            figures.returned(fault, returnNs);
            tell("both regions vouch after " + Time.seconds(returnNs));
        }
        OneRule.Checks checks = rule.checks();
        figures.count("reads after a change in the same region", checks.afterOwn());
        figures.count("reads after a change in the other region, with REGION FRESH", checks.afterOthers());
        figures.count("reads of a value that had to be there", checks.promised());
        String tables = figures.tables("until both regions vouch again");
        System.out.println(tables);
        assertThat(List.of(checks.afterOwn(), checks.afterOthers(), checks.promised()))
                .allMatch(count -> count > 0);
        return tables;
    }

    private void play(Fault fault) throws Exception {
        String region = regions.names().get(random.nextInt(2));
        List<List<String>> ends = new ArrayList<>(
                List.of(List.of(SplitRegions.relay(region)), List.of(random.nextBoolean() ? KAFKA : region)));
        Collections.shuffle(ends, random);
        List<String> one = ends.getFirst();
        List<String> other = ends.getLast();
        switch (fault) {
            case BLACK_HOLE, ONE_WAY, LOST_PACKETS -> {
                tell(fault + " from " + one + " to " + other);
                if (fault == Fault.ONE_WAY) {
                    hosts.drop(one, other, Loss.ALL);
                } else {
                    hosts.cut(one, other, fault == Fault.BLACK_HOLE ? Loss.ALL : Loss.A_THIRD);
                }
                stepFor(fault == Fault.BLACK_HOLE ? random.nextLong(5_000, 30_000) : random.nextLong(2_000, 6_000));
            }
            case FLAPPING -> {
                tell(fault + " between " + one + " and " + other);
                for (int i = 0; i < 3; i++) {
                    Cut cut = hosts.cut(one, other, Loss.ALL);
                    stepFor(random.nextLong(200, 2_000));
                    hosts.mend(cut);
                    stepFor(random.nextLong(100, 1_000));
                }
            }
            case LONGER_THAN_THE_BACKLOG -> overflow(List.of(region));
            case LONGER_THAN_BOTH_BACKLOGS -> overflow(regions.names());
        }
    }

    /** Cuts the relays of some regions from Kafka, and writes more than their servers remember. */
    private void overflow(List<String> away) throws IOException, InterruptedException {
        tell(away + " are away for longer than their backlog");
        hosts.cut(away.stream().map(SplitRegions::relay).toList(), List.of(KAFKA), Loss.ALL);
        stepFor(2_000);
        String value = "x".repeat(2_000);
        for (String region : away) {
            for (int i = 0; i < OVERFLOW_BYTES / value.length() / 100; i++) {
                expect(region, Collections.nCopies(100, List.of("SET", "filler" + i, value)));
            }
        }
        stepFor(1_000);
    }

    /** Writes a value without a tag, one with a tag, and one whose tag was invalidated before. */
    private void writeValuesToKeep(String region) {
        String name = "r-kept" + kept.size();
        List<String> keys = List.of(name + "-plain", name + "-tagged", name + "-tagged-again");
        expect(
                region,
                List.of(
                        List.of("SET", keys.get(0), keys.get(0)),
                        List.of("SET", keys.get(1), keys.get(1), "TAGS", "1", keys.get(1)),
                        List.of("SET", keys.get(2), "old", "TAGS", "1", keys.get(2)),
                        List.of("INVALIDATE", "TAG", keys.get(2))));
        regions.pause();
        expect(region, List.of(List.of("SET", keys.get(2), keys.get(2), "TAGS", "1", keys.get(2))));
        kept.addAll(keys);
    }

    private void expect(String region, List<List<String>> commands) {
        assertThat(regions.callPrimaries(region, commands)).noneMatch(RespReply::isError);
    }

    private void stepFor(long ms) throws InterruptedException {
        for (long endMs = regions.nowMs() + ms; regions.nowMs() < endMs; Thread.sleep(STEP_MS)) {
            rule.step();
        }
    }

    /** Waits until both regions vouch for all that has happened, and reads every key. Returns the time of the wait. */
    private long calmDown() throws InterruptedException {
        long startNs = Time.nowNs();
        long calmMs = regions.nowMs();
        hosts.await("both regions vouch", () -> regions.vouchFor(calmMs));
        long waitedNs = Time.nowNs() - startNs;
        for (String region : regions.names()) {
            List<RespReply> values = regions.callPrimaries(
                    region, kept.stream().map(key -> List.of("GET", key)).toList());
            assertThat(values.stream().map(RespReply::text))
                    .as("replicated values in %s, which vouches for its data", region)
                    .containsExactlyElementsOf(kept);
            figures.count("reads of a replicated value that nobody has changed", kept.size());
        }
        rule.valuesStay();
        rule.readAll();
        return waitedNs;
    }

    private void tell(String what) {
        Time.tell(what);
        rule.note(what);
    }
}
