package dev.torc.persistence;

import java.util.List;
import java.util.stream.Stream;

/**
 * What {@link DirectoryCheck} found.
 *
 * @param snapshots the snapshot's file, and other dumps and append-only files beside it
 * @param journal all files of the journal's directory
 * @param withJournal what a start with {@code appendonly yes} does
 * @param withoutJournal what a start with {@code appendonly no} does
 */
public record DirectoryReport(List<Found> snapshots, List<Found> journal, Start withJournal, Start withoutJournal) {
    /** How a start ends, from good to bad. */
    public enum Outcome {
        /** All data of the files is loaded. */
        LOADS,
        /** The journal ends within a group, which is cut off. {@code aof-load-truncated no} would refuse it. */
        CUTS,
        /** The server does not start: a file is damaged or from another version. */
        REFUSES
    }

    /**
     * What a start would do.
     *
     * @param text continues "a start": a verb, what, and where it matters file and offset
     */
    public record Start(Outcome outcome, String text) {}

    /**
     * A file.
     *
     * @param content what it is, or what is wrong with it
     */
    public record Found(String name, long bytes, String content) {}

    /** Returns whether there are append-only files of Redis, which no start loads. */
    public boolean hasFilesOfRedis() {
        return Stream.concat(snapshots.stream(), journal.stream())
                .map(Found::name)
                .anyMatch(RedisFiles::isAppendOnly);
    }

    /** Returns the worse of the two outcomes. */
    public Outcome worst() {
        return withJournal.outcome().compareTo(withoutJournal.outcome()) > 0
                ? withJournal.outcome()
                : withoutJournal.outcome();
    }
}
