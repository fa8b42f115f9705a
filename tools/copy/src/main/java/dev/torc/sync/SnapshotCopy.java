package dev.torc.sync;

import dev.torc.memory.PageHeap;
import dev.torc.snapshot.RdbWalk;
import dev.torc.snapshot.SnapshotSource;
import dev.torc.snapshot.rdb.DumpPayload;
import dev.torc.snapshot.rdb.RdbFormatException;
import dev.torc.snapshot.rdb.RdbReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** Writes the keys of a source's snapshot to the target. */
final class SnapshotCopy implements RdbWalk.Visitor {
    private static final byte[] STREAM_DATABASE = Target.ascii("repl-stream-db");

    private final Copy copy;
    private int streamDatabase;

    private SnapshotCopy(Copy copy) {
        this.copy = copy;
    }

    /** Returns the database of the commands after the snapshot. A replica passes them on without a first SELECT. */
    static int run(InputStream snapshot, Copy copy) throws IOException {

        try (PageHeap pages = new PageHeap(PageHeap.RANGE)) {
            SnapshotCopy visitor = new SnapshotCopy(copy);
            new RdbWalk(pages, Integer.MAX_VALUE).run(SnapshotSource.of(snapshot), visitor);
            copy.target().finishValues();
            return visitor.streamDatabase;
        } catch (RdbFormatException e) {
            throw new IOException("the source's snapshot: " + e.getMessage(), e);
        }
    }

    @Override
    public void entry(RdbReader reader) throws IOException {
        byte[] name = reader.key().toArray();
        DatabaseKey key = DatabaseKey.of(reader.db(), name);
        copy.progress().checkStopped();
        if (copy.job().filter().has(key)) {
            byte[] payload = DumpPayload.ofEntry(reader);
            copy.target().restore(key, Math.max(0, reader.expireAtMs()), payload);
            copy.progress().copied(name.length + payload.length);
            copy.pace(name.length + payload.length);
        }
    }

    @Override
    public void function(RdbReader reader) throws IOException {
        byte[] library = reader.value().toArray();
        List<byte[]> words = List.of(Target.ascii("FUNCTION"), Target.ascii("LOAD"), Target.ascii("REPLACE"), library);
        copy.target().runEverywhere(new Command(0, words, List.of()));
    }

    @Override
    public void aux(RdbReader reader) {
        if (Arrays.equals(reader.key().toArray(), STREAM_DATABASE)) {
            streamDatabase =
                    Math.max(0, Integer.parseInt(new String(reader.value().toArray(), StandardCharsets.US_ASCII)));
        }
    }
}
