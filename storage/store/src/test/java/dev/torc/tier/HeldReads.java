package dev.torc.tier;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** A queue whose reads end only when a test collects them, the newest first. */
public final class HeldReads implements ReadQueue {
    private record Read(int number, long offset, long address, int length) {}

    private final Drive drive;
    private final List<Read> added = new ArrayList<>();
    private final List<Read> underWay = new ArrayList<>();

    /** Number of reads in each submission that had any. */
    public final List<Integer> submissions = new ArrayList<>();

    /** Whether submitted reads are refused, as by a drive whose queue is full. */
    public boolean refuses;

    public HeldReads(Drive drive) {
        this.drive = drive;
    }

    @Override
    public void add(int number, long offset, long address, int length) {
        assertThat(number).isBetween(0, DEPTH - 1);
        assertThat(underWay).noneMatch(read -> read.number == number);
        added.add(new Read(number, offset, address, length));
    }

    @Override
    public void submit(Listener listener) {
        if (refuses) {
            added.forEach(read -> listener.ended(read.number, false));
        } else if (underWay.addAll(added)) {
            submissions.add(added.size());
        }
        added.clear();
    }

    @Override
    public void collect(Listener listener) {
        while (!underWay.isEmpty()) {
            Read read = underWay.removeLast();
            listener.ended(read.number, succeeds(read));
        }
    }

    private boolean succeeds(Read read) {
        try {
            drive.read(read.offset, read.address, read.length);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void close() {}
}
