package dev.torc.acceptance.matrix;

import dev.torc.acceptance.matrix.Client.Turn;
import java.util.HashMap;
import java.util.Map;

/** Says which of the writes during a path must arrive. */
enum Moment {
    /** All of them. */
    END,
    /** Those before one moment, which is the same for all keys. */
    ONE,
    /** Those before some moment, which may differ from key to key. */
    ANY;

    /** Returns how many of each row's writes during the path must have arrived, if the rows look like this. */
    Map<Row, Integer> writesOf(Story story, Map<Row, Replies> looks) {
        Map<Row, Integer> writes = new HashMap<>();
        switch (this) {
            case END -> looks.keySet().forEach(row -> writes.put(row, row.meanwhile.size()));
            case ANY ->
                looks.forEach((row, look) ->
                        writes.put(row, Math.max(0, story.states(row).indexOf(look))));
            case ONE ->
                story.meanwhile
                        .subList(0, bestCut(story, looks))
                        .forEach(turn -> writes.merge(turn.row(), 1, Integer::sum));
        }
        return writes;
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
