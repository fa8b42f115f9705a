package dev.torc.acceptance.matrix;

import dev.torc.acceptance.matrix.Client.Turn;
import dev.torc.acceptance.matrix.Exemption.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Says which of the writes during a path must arrive. */
enum Moment {
    /** All of them. */
    END,
    /** Those before one moment, which is the same for all keys. */
    ONE,
    /** Those before some moment, which may differ from key to key. */
    ANY;

    /** Returns how many of each row's writes during the path must have arrived, if the rows look like this. */
    Map<Row, Integer> writesOf(Story story, Map<Row, Replies> looks, Function<Row, Outcome> outcomes) {
        Map<Row, Integer> writes = new HashMap<>();
        switch (this) {
            case END -> looks.keySet().forEach(row -> writes.put(row, row.meanwhile.size()));
            case ANY ->
                looks.forEach((row, look) -> writes.put(row, firstMatch(story.states(row), look, outcomes.apply(row))));
            case ONE ->
                story.meanwhile
                        .subList(0, bestCut(story, looks))
                        .forEach(turn -> writes.merge(turn.row(), 1, Integer::sum));
        }
        return writes;
    }

    private static int firstMatch(List<Replies> states, Replies look, Outcome outcome) {
        return IntStream.range(0, states.size())
                .filter(i -> outcome.difference(look, states.get(i)) == null)
                .findFirst()
                .orElse(0);
    }

    /** Returns the number of writes after which the most rows look like this. */
    private static int bestCut(Story story, Map<Row, Replies> looks) {
        Map<Row, Integer> writes = new HashMap<>();
        int gained = 0;
        int mostGained = 0;
        int best = 0;
        for (int i = 0; i < story.meanwhile.size(); i++) {
            Turn turn = story.meanwhile.get(i);
            int state = writes.merge(turn.row(), 1, Integer::sum);
            Replies look = looks.get(turn.row());
            gained += story.states(turn.row()).get(state).equals(look) ? 1 : 0;
            gained -= story.states(turn.row()).get(state - 1).equals(look) ? 1 : 0;
            if (gained > mostGained) {
                mostGained = gained;
                best = i + 1;
            }
        }
        return best;
    }
}
