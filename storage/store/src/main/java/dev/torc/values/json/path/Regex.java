package dev.torc.values.json.path;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * A regular expression as an automaton that is in several states at once (Thompson, "Regular expression search
 * algorithm", 1968). It reads each character once and never recurses. The JDK's matcher does not serve here: it
 * backtracks without a bound, and overflows the stack on long strings. A regex belongs to one search.
 */
final class Regex {
    /** The code point before a text, and behind it. */
    static final int EDGE = -1;

    /** So many states are visited in one step of the budget. */
    private static final int STATES_PER_STEP = 4;

    /** A test of the position between two code points, such as {@code ^}. */
    interface Anchor {
        boolean holds(int before, int behind);
    }

    /** States are positions in a list, because they form cycles. */
    sealed interface State {
        record Read(IntPredicate accepts, int next) implements State {}

        record Check(Anchor anchor, int next) implements State {}

        record Fork(int one, int other) implements State {}

        record Accept() implements State {}
    }

    private final List<State> states;
    private final int start;
    private final Budget budget;

    /** For each state, the last round that has visited it. A round handles one position of one text. */
    private final long[] visited;

    private final ArrayDeque<Integer> pending = new ArrayDeque<>();
    private final List<State.Read> readers = new ArrayList<>();
    private long round;

    Regex(List<State> states, int start, Budget budget) {
        this.states = states;
        this.start = start;
        this.budget = budget;
        this.visited = new long[states.size()];
    }

    int size() {
        return states.size();
    }

    /** Returns whether the pattern occurs in a text. */
    boolean matches(byte[] utf8) {
        pending.clear();
        int before = EDGE;
        int at = 0;
        while (true) {
            int behind = at < utf8.length ? codePointAt(utf8, at) : EDGE;
            pending.push(start);
            if (advance(before, behind)) {
                return true;
            }
            if (behind == EDGE) {
                return false;
            }
            for (State.Read reader : readers) {
                if (reader.accepts().test(behind)) {
                    pending.push(reader.next());
                }
            }
            before = behind;
            do {
                at++;
            } while (at < utf8.length && isContinuation(utf8[at]));
        }
    }

    /** Follows the pending states to those that read a character. Returns true if that reaches the pattern's end. */
    private boolean advance(int before, int behind) {
        round++;
        readers.clear();
        int visits = 0;
        boolean accepted = false;
        while (!accepted && !pending.isEmpty()) {
            int state = pending.pop();
            if (visited[state] == round) {
                continue;
            }
            visited[state] = round;
            visits++;
            switch (states.get(state)) {
                case State.Read reader -> readers.add(reader);
                case State.Check(Anchor anchor, int next) -> {
                    if (anchor.holds(before, behind)) {
                        pending.push(next);
                    }
                }
                case State.Fork(int one, int other) -> {
                    pending.push(one);
                    pending.push(other);
                }
                case State.Accept _ -> accepted = true;
            }
        }
        budget.spend(Math.ceilDiv(visits, STATES_PER_STEP));
        return accepted;
    }

    /** Returns whether a byte of UTF-8 is not the first of its character. */
    static boolean isContinuation(byte next) {
        return (next & 0xc0) == 0x80;
    }

    private static int codePointAt(byte[] utf8, int at) {
        int first = utf8[at];
        if (first >= 0) {
            return first;
        }
        int bytes = Math.min(Integer.numberOfLeadingZeros(~first << 24), 4);
        int codePoint = first & (0x7f >> bytes);
        for (int i = at + 1; i < Math.min(at + bytes, utf8.length); i++) {
            codePoint = codePoint << 6 | (utf8[i] & 0x3f);
        }
        return Math.min(codePoint, Character.MAX_CODE_POINT);
    }
}
