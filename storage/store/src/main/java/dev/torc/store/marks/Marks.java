package dev.torc.store.marks;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Source offsets: how far a shard has applied each partition of a source's log. Immutable.
 *
 * @param log the log that the offsets refer to
 * @param partitions the highest partition count that the source has announced
 * @param byPartition the offsets; nothing has been applied from a missing partition
 */
public record Marks(String log, int partitions, SortedMap<Integer, Mark> byPartition) {
    public static final int PARTITIONS_MAX = 10_000;

    /** How far the clock of another region may be ahead. Times that lie further in the future are refused. */
    public static final long MOST_AHEAD_MS = 60_000;

    /** The source whose marks say that a restore is writing old values. Meanwhile no source counts as heard. */
    public static final String RESTORE = "restore:backup";

    /** The marks of data that has heard nothing. They fit every log. */
    public static final Marks NONE = new Marks("-", 0, new TreeMap<>());

    /** The log of data whose parts have heard different logs. No real log has this name. */
    private static final String MIXED = "?";

    private static final Pattern HEAD = Pattern.compile("([!-~]{1,100}) ([0-9]{1,5})");
    private static final Pattern MARK = Pattern.compile(" ([0-9]{1,4}):([0-9]{1,18}):([0-9]{1,18})(:mending)?");

    /**
     * @param offset no event before this one needs to be applied any more
     * @param timeMs the data has all changes that the source made before this Unix time
     * @param isMending whether events or own writes were lost, and the source has yet to send its replicated keys again
     */
    public record Mark(long offset, long timeMs, boolean isMending) {
        public static final Mark NONE = new Mark(0, 0, false);
    }

    public Marks {
        byPartition = Collections.unmodifiableSortedMap(new TreeMap<>(byPartition));
    }

    /**
     * Parses the result of {@link #toString}.
     *
     * @throws IllegalArgumentException if the text is not valid
     */
    public static Marks parse(String text) {
        Matcher head = HEAD.matcher(text);
        if (head.lookingAt() && Integer.parseInt(head.group(2)) <= PARTITIONS_MAX) {
            SortedMap<Integer, Mark> marks = new TreeMap<>();
            Matcher mark = MARK.matcher(text);
            int at = head.end();
            for (; mark.region(at, text.length()).lookingAt(); at = mark.end()) {
                marks.put(
                        Integer.valueOf(mark.group(1)),
                        new Mark(Long.parseLong(mark.group(2)), Long.parseLong(mark.group(3)), mark.group(4) != null));
            }
            if (at == text.length()) {
                return new Marks(head.group(1), Integer.parseInt(head.group(2)), marks);
            }
        }
        throw new IllegalArgumentException(
                "marks (expected: a log's name, its number of partitions, and PARTITION:OFFSET:TIME for some of them)");
    }

    public Mark of(int partition) {
        return byPartition.getOrDefault(partition, Mark.NONE);
    }

    /** Whether a partition is mending. One that the source has added since takes its slots from those that are. */
    public boolean isMending(int partition) {
        return of(partition).isMending
                || partition >= partitions && byPartition.values().stream().anyMatch(Mark::isMending);
    }

    /** Whether the offsets count in this log. */
    public boolean fit(String otherLog) {
        return log.equals(otherLog) || log.equals(NONE.log);
    }

    /** Returns the time before which the data has all changes of the source; 0 if there is none. */
    public long heardMs() {
        long first = partitions == 0 ? 0 : Long.MAX_VALUE;
        for (int partition = 0; partition < partitions; partition++) {
            first = Math.min(first, of(partition).timeMs);
        }
        return first;
    }

    /** Returns these marks for more partitions. The new ones have nothing from the time that is heard already. */
    private Marks grownTo(int count) {
        SortedMap<Integer, Mark> marks = new TreeMap<>(byPartition);
        long heardMs = heardMs();
        for (int partition = partitions; partition < count; partition++) {
            Mark mark = of(partition);
            marks.put(partition, new Mark(mark.offset, Math.max(mark.timeMs, heardMs), isMending(partition)));
        }
        return new Marks(log, Math.max(partitions, count), marks);
    }

    /** Returns these marks after news about some partitions. No time goes back, unless the news is of another log. */
    public Marks with(Marks news) {
        Marks before = (fit(news.log) ? this : NONE).grownTo(news.partitions);
        SortedMap<Integer, Mark> marks = new TreeMap<>(before.byPartition);
        news.byPartition.forEach((partition, mark) -> marks.put(
                partition, new Mark(mark.offset, Math.max(mark.timeMs, before.of(partition).timeMs), mark.isMending)));
        return new Marks(news.log, before.partitions, marks);
    }

    /**
     * Returns these marks after a gap, with the first {@code count} partitions mending. News with the time 0 says that
     * events are lost. All times become 0 then, so that every later reader knows that. A new word in the stored text
     * could say the same, but nodes of lower format levels would then discard it all.
     */
    public Marks afterGap(Marks news, int count) {
        Marks after = with(news).mending(count);
        if (news.byPartition.values().stream().allMatch(mark -> mark.timeMs > 0)) {
            return after;
        }
        SortedMap<Integer, Mark> marks = new TreeMap<>(after.byPartition);
        marks.replaceAll((_, mark) -> new Mark(mark.offset, 0, mark.isMending));
        return new Marks(after.log, after.partitions, marks);
    }

    /** Returns these marks with the first {@code count} partitions mending. */
    public Marks mending(int count) {
        SortedMap<Integer, Mark> marks = new TreeMap<>(byPartition);
        for (int partition = 0; partition < count; partition++) {
            marks.put(partition, new Mark(of(partition).offset, of(partition).timeMs, true));
        }
        return new Marks(log, partitions, marks);
    }

    /** Returns the marks that hold for this data and other data together. */
    public Marks lowest(Marks other) {
        Marks mine = grownTo(other.partitions);
        Marks theirs = other.grownTo(partitions);
        SortedMap<Integer, Mark> marks = new TreeMap<>(mine.byPartition);
        marks.putAll(theirs.byPartition);
        marks.replaceAll((partition, _) -> {
            Mark one = mine.of(partition);
            Mark two = theirs.of(partition);
            return new Mark(
                    Math.min(one.offset, two.offset), Math.min(one.timeMs, two.timeMs), one.isMending || two.isMending);
        });
        return new Marks(fit(other.log) ? other.log : other.fit(log) ? log : MIXED, mine.partitions, marks);
    }

    /** Returns the marks as text, such as {@code log 2 0:17:1790000000000 1:5:1790000000000:mending}. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(log).append(' ').append(partitions);
        for (Map.Entry<Integer, Mark> entry : byPartition.entrySet()) {
            Mark mark = entry.getValue();
            text.append(' ').append(entry.getKey()).append(':').append(mark.offset);
            text.append(':').append(mark.timeMs).append(mark.isMending ? ":mending" : "");
        }
        return text.toString();
    }
}
