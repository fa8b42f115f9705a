package dev.torc.acceptance.sharing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Counts, for each name of a place and each pair of commands, the rounds in which one wrote what the other used. */
final class Conflicts {
    /**
     * In how many rounds two commands have met at a place.
     *
     * @param written a field, or the method that writes memory outside the heap
     * @param used what the other command uses in the same cache line
     */
    record Conflict(String setting, String written, String writer, String used, String user, int rounds) {
        static Conflict parse(String line) {
            String[] parts = line.split("\t", -1);
            return new Conflict(parts[0], parts[1], parts[2], parts[3], parts[4], Integer.parseInt(parts[5]));
        }

        String line() {
            return String.join("\t", setting, written, writer, used, user, String.valueOf(rounds));
        }

        @Override
        public String toString() {
            return "%s: '%s' writes %s, and '%s' uses %s, in %d rounds"
                    .formatted(setting, writer, written, user, used, rounds);
        }
    }

    /** What has happened at the places of one name. The tables go by the writing command, then by the using one. */
    private static final class Tally {
        final int[][] rounds = new int[Long.SIZE][Long.SIZE];
        final int[][] lastRound = new int[Long.SIZE][Long.SIZE];
        final String[][] used = new String[Long.SIZE][Long.SIZE];
    }

    private final String setting;
    private final List<String> commands;
    private final Map<String, Tally> tallies = new HashMap<>();
    private int round;

    Conflicts(String setting, List<String> commands) {
        this.setting = setting;
        this.commands = commands;
    }

    void addRound(Footprint one, Footprint other) {
        round++;
        one.meet(other, this::count);
        other.meet(one, this::count);
    }

    private void count(Footprint.Place written, Footprint.Place used) {
        Tally tally = tallies.computeIfAbsent(written.name, _ -> new Tally());
        for (long writers = written.writers; writers != 0; writers &= writers - 1) {
            int writer = Long.numberOfTrailingZeros(writers);
            for (long users = used.users; users != 0; users &= users - 1) {
                int user = Long.numberOfTrailingZeros(users);
                if (tally.lastRound[writer][user] != round) {
                    tally.lastRound[writer][user] = round;
                    tally.rounds[writer][user]++;
                    tally.used[writer][user] = used.name;
                }
            }
        }
    }

    List<Conflict> all() {
        List<Conflict> all = new ArrayList<>();
        tallies.forEach((written, tally) -> {
            for (int writer = 0; writer < commands.size(); writer++) {
                for (int user = 0; user < commands.size(); user++) {
                    String used = tally.used[writer][user];
                    int rounds = tally.rounds[writer][user];
                    if (rounds > 0) {
                        all.add(new Conflict(setting, written, commands.get(writer), used, commands.get(user), rounds));
                    }
                }
            }
        });
        return all;
    }
}
