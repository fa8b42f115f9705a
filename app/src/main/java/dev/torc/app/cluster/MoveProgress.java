package dev.torc.app.cluster;

import dev.torc.terminal.ProgressLine;
import dev.torc.text.Plural;
import dev.torc.topology.Move;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Estimates how far moves of slots have come. The shown progress never goes backwards. */
final class MoveProgress {
    private final int all;

    /** Largest part of each move that was seen, from 0 to 1, by the move's id. */
    private final Map<String, Double> parts = new HashMap<>();

    private double done;

    /** @param all number of slots to move */
    MoveProgress(int all) {
        this.all = Math.max(1, all);
    }

    /** Tells how much of a move has been sent, from 0 to 1. */
    interface Sent {
        double part(Move move);
    }

    /**
     * Returns the line to show.
     *
     * @param left number of slots that have not reached their shard
     * @param moves moves that are running
     */
    String line(int left, List<Move> moves, Sent sent, long elapsedNanos) {
        double slots = all - left;
        for (Move move : moves) {
            slots += move.size() * parts.merge(move.id(), Math.clamp(sent.part(move), 0, 1), Math::max);
        }
        done = Math.clamp(Math.max(done, slots / all), 0, 1);
        String rest = done < 0.01 ? "" : ", about " + duration((long) (elapsedNanos * (1 - done) / done)) + " left";
        return ProgressLine.bar(done)
                + String.format(
                        Locale.ROOT, "  %,d of %s moved%s", Math.max(0, all - left), Plural.grouped(all, "slot"), rest);
    }

    private static String duration(long nanos) {
        long seconds = nanos / 1_000_000_000 + 1;
        return seconds < 120 ? seconds + " s" : seconds < 7200 ? seconds / 60 + " min" : seconds / 3600 + " h";
    }
}
