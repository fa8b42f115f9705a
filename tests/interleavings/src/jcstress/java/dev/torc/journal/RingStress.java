package dev.torc.journal;

import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.Z_Result;

/**
 * What is published is written: two threads append to one ring, and one of them reads all that is published. The ring
 * goes on from round to round, many times over its end. Each third frame is left to the publisher to seal.
 */
@JCStressTest
@Outcome(id = "true", expect = Expect.ACCEPTABLE, desc = "whole frames")
@Outcome(expect = Expect.FORBIDDEN, desc = "a frame was published before it was written")
@State
public class RingStress {
    private static final long SIZE = 1 << 26; // more than both threads append before they wait for each other
    private static final int LENGTH = 40;
    private static final Ring RING = new Ring(new PageHeap(1L << 30), SIZE, 0);
    private static final Checksum CHECKSUM = new Checksum(RING.address(0), SIZE + Frame.INLINE_MAX);
    private static final Appender FIRST = new Appender();
    private static final Appender SECOND = new Appender();

    private static long read;

    @Actor
    public void append() {
        FIRST.append();
    }

    @Actor
    public void appendAndRead(Z_Result result) {
        SECOND.append();
        long end = RING.publish();
        boolean whole = true;
        for (; read < end; read += LENGTH) {
            long frame = RING.address(read);
            whole &= Memory.getLong(frame + Frame.HEADER) == ~read
                    && Frame.problem(frame, read, CHECKSUM).isEmpty();
        }
        RING.synced(end);
        result.r1 = whole;
    }

    private static final class Appender {
        private final long word = RING.addAppender();
        private final Checksum checksum = RING.newChecksum();
        private long least;

        void append() {
            long position = RING.claim(word, least, LENGTH);
            long frame = RING.address(position);
            Memory.putLong(frame, Frame.word(LENGTH));
            Memory.putLong(frame + 8, position);
            Memory.putLong(frame + Frame.HEADER, ~position);
            least = position + LENGTH;
            if (position / LENGTH % 3 == 0) {
                RING.commit(word);
            } else {
                RING.sealAndCommit(word, checksum);
            }
        }
    }
}
