package dev.torc.snapshot.rdb;

import dev.torc.values.stream.Producers;
import dev.torc.values.stream.Producers.Window;
import dev.torc.values.stream.StreamId;
import java.util.function.LongFunction;

/**
 * Encodes the end of a stream's value as Redis 8.6 and 8.8 write it, in pieces like {@link StreamPieces}.
 *
 * <pre>
 * seconds and size of the window
 * number of producers; of each: name, number of messages; of each: idempotent id, its entry's id (2 numbers)
 * messages added; duplicates
 * </pre>
 */
final class ProducerPieces {
    /** Maximum size in bytes of a piece without its name. */
    private static final int HEAD_BYTES = 64;

    private final Producers producers;
    private final LongFunction<RdbWriter> piece;
    private int producer;
    private int producerEnd;
    private int message;
    private int messageEnd;

    /** @param piece begins a piece of at most so many bytes */
    ProducerPieces(Producers producers, LongFunction<RdbWriter> piece) {
        this.producers = producers;
        this.piece = piece;
    }

    /** Writes the first piece. */
    void begin() {
        producer = producers.first();
        producerEnd = producers.end();
        message = 0;
        messageEnd = 0;
        Window window = producers.window(Window.DEFAULT);
        RdbWriter out = piece.apply(HEAD_BYTES);
        out.length(window.durationS());
        out.length(window.maxSize());
        out.length(producerEnd - producer);
    }

    /** Writes the next piece. Returns false if that was the last one. */
    boolean next() {
        if (message < messageEnd) {
            StreamId entry = producers.entryAt(message);
            RdbWriter out = named(producers.messageAt(message), producers.messageLengthAt(message));
            out.number(entry.ms());
            out.number(entry.seq());
            message++;
        } else if (producer < producerEnd) {
            message = producers.firstMessage(producers.number(producer), 0);
            messageEnd = producers.endOfMessages(producers.number(producer));
            named(producers.nameAt(producer), producers.nameLengthAt(producer)).length(messageEnd - message);
            producer++;
        } else {
            RdbWriter out = piece.apply(HEAD_BYTES);
            out.number(producers.added());
            out.number(producers.duplicates());
            return false;
        }
        return true;
    }

    private RdbWriter named(long name, int length) {
        RdbWriter out = piece.apply(HEAD_BYTES + (long) length);
        out.string(name, length);
        return out;
    }
}
