package dev.torc.backup;

import dev.torc.backup.Sources.Source;
import dev.torc.nodes.FeedReader;
import dev.torc.nodes.NoFeedException;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.SlotMap;
import dev.torc.nodes.Work;
import dev.torc.objects.ObjectStore;
import dev.torc.protocol.client.RespValue;
import dev.torc.storage.WholeFile;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.SlotSet;
import dev.torc.terminal.ProgressLine;
import dev.torc.terminal.Quantity;
import dev.torc.text.Digests;
import dev.torc.text.Plural;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Saves each shard into a file of one folder, several at a time. Each file has its shard's data of one moment. If
 * transactions span shards, that moment is the same for all.
 */
public final class Backup {
    private static final int PIECE = 64 << 10;
    private static final String TORN =
            "transactions across shards ran meanwhile, so the backup could have only part of one. ";

    /**
     * What a whole backup has.
     *
     * @param keys keys that were copied; clients may have added and deleted some before the backup's moment
     * @param omissions a sentence for each thing that the backup lacks
     */
    public record Result(int shards, long keys, long bytes, List<String> omissions) {}

    private final NodeAccess access;
    private final ObjectStore folder;
    private final boolean wantsDumps;
    private final AtomicLong keys = new AtomicLong();
    private final AtomicLong saved = new AtomicLong();
    private final Set<String> omissions = new ConcurrentSkipListSet<>();
    private volatile Homes homes = Homes.NONE;

    /** The placement rules that each source had before and after it was saved. */
    private final Set<String> placements = ConcurrentHashMap.newKeySet();

    /**
     * @param wantsDumps whether servers with a feed are saved as dumps too
     * @throws IOException if the folder is not empty
     */
    public Backup(NodeAccess access, ObjectStore folder, boolean wantsDumps) throws IOException {
        this.access = access;
        this.folder = folder;
        this.wantsDumps = wantsDumps;
        if (!folder.list().isEmpty()) {
            throw new IOException(folder.location() + " is not empty (expected: a new directory for each backup)");
        }
    }

    /**
     * Writes a whole backup, or leaves nothing behind. The manifest comes last: after each file was read again and
     * proved good, and if no slot has moved meanwhile.
     *
     * @param cluster its name, for people
     */
    public Result take(String cluster, Sources sources, ProgressLine progress) throws IOException {
        boolean done = false;
        try {
            List<Source> first = sources.now();
            List<Manifest.Entry> files =
                    saveAll(first, sources, () -> progress.showIfDue(() -> "saving  " + Quantity.written(saved.get())));
            if (first.size() > 1) {
                for (Source source : first) {
                    try (NodeClient client = access.connect(source.node())) {
                        noteHomes(client);
                    }
                }
                if (placements.size() > 1) {
                    throw new IOException("placement rules have changed meanwhile: try again");
                }
            }
            Manifest manifest = new Manifest(cluster, Instant.now(), files, homes);
            manifest.readAll(
                            folder,
                            progress,
                            "checking",
                            (file, passed) -> file.check(_ -> {}, key -> manifest.counts(key, file.entry()), passed))
                    .forEach(notes -> keys.addAndGet(notes.dumpedKeys()));
            manifest.write(folder);
            done = true;
            return new Result(files.size(), keys.get(), saved.get(), List.copyOf(omissions));
        } finally {
            progress.end();
            if (!done) {
                folder.deleteAll();
            }
        }
    }

    private static List<SlotSet> slots(List<Source> sources) {
        return sources.stream().map(Source::slots).toList();
    }

    /**
     * Files have whole transactions if they end at a {@link Barrier}, or if no transaction spanned shards meanwhile.
     * Only a cluster that uses such transactions pays for a barrier.
     */
    private List<Manifest.Entry> saveAll(List<Source> first, Sources sources, Runnable look) throws IOException {
        List<Source> shards = withSlots(first);
        TransactionCounts before = TransactionCounts.of(access, shards);
        for (boolean usesBarrier = !wantsDumps && before.total() > 0; ; usesBarrier = true) {
            keys.set(0);
            saved.set(0);
            Barrier barrier = usesBarrier ? new Barrier(access, shards) : null;
            List<Manifest.Entry> files = barrier == null
                    ? Work.together(first, source -> save(source, null), look)
                    : Work.together(
                            first,
                            first.size(),
                            source -> save(source, shards.contains(source) ? barrier : null),
                            look);
            List<Source> now = sources.now();
            if (!slots(now).equals(slots(first))) {
                throw new IOException("slots have moved to other shards meanwhile: try again");
            }
            if (barrier != null && barrier.refusal() == null) {
                return files;
            }
            TransactionCounts after = TransactionCounts.of(access, withSlots(now));
            if (!after.primaries().equals(before.primaries())) {
                throw new IOException("a shard has failed over or restarted meanwhile: try again");
            }
            if (before.open() == 0 && after.total() == before.total()) {
                return files;
            }
            if (wantsDumps) {
                throw new IOException(TORN + "Back up without --dump, or while no such transaction runs");
            }
            if (barrier != null) {
                throw new IOException(
                        TORN + "Back up as a user who may run TORC FEED, MULTI, DBSIZE and EXEC, while all"
                                + " primaries accept writes (" + barrier.refusal() + ")");
            }
        }
    }

    private static List<Source> withSlots(List<Source> sources) {
        return sources.stream().filter(each -> !each.slots().isEmpty()).toList();
    }

    private Manifest.Entry save(Source source, @Nullable Barrier barrier) throws IOException {
        try (NodeClient client = access.connect(source.node())) {
            SavedSettings settings = SavedSettings.of(client, omissions::add);
            noteHomes(client);
            if (!wantsDumps) {
                try {
                    FeedReader feed = FeedReader.open(client, null);
                    if (!feed.hasUsers()) {
                        omissions.add("Not saved: users, because this user may not run ACL LIST");
                    }
                    return save(
                            source,
                            Manifest.ENTRIES,
                            out -> Recording.write(feed, settings, barrier, out, keys::incrementAndGet));
                } catch (NoFeedException e) {
                    // A server without a feed has dumps.
                }
            }
            omissions.add("Not saved: users that are in no dump");
            if (!settings.values().isEmpty()) {
                omissions.add("Not saved: cluster-wide settings, which a dump cannot hold: "
                        + String.join(", ", settings.values().keySet()));
            }
            if (barrier != null) {
                barrier.refuse(client.address() + " refuses TORC FEED");
            }
            long length = client.snapshot();
            return save(source, Manifest.DUMP, out -> copyDump(client, length, out));
        }
    }

    /** A dump also has keys that are moving, so a restore must know which slot each key belongs to. */
    private void noteHomes(NodeClient client) throws IOException {
        RespValue reply = client.attempt("CLUSTER", "SLOTS");
        Homes told = reply.isError() ? Homes.NONE : SlotMap.homes(reply);
        placements.add(told.text());
        if (!told.equals(Homes.NONE)) {
            homes = told;
        } else if (reply.isError() && reply.text().startsWith("NOPERM")) {
            omissions.add(
                    "Not known: whether the cluster has pinned databases or placement rules. If so, a restore loses their keys"
                            + " (expected: a user who may run CLUSTER SLOTS)");
        }
    }

    private static void copyDump(NodeClient client, long length, OutputStream out) throws IOException {
        for (long left = length; left > 0; ) {
            byte[] piece = client.input().readNBytes((int) Math.min(left, PIECE));
            if (piece.length == 0) {
                throw new EOFException(
                        client.address() + ": the dump ended " + Plural.grouped(left, "byte") + " early");
            }
            out.write(piece);
            left -= piece.length;
        }
    }

    private Manifest.Entry save(Source source, String ending, WholeFile.Content content) throws IOException {
        String name = source.shard() + ending;
        MessageDigest digest = Digests.named("SHA-256");
        AtomicLong bytes = new AtomicLong();
        folder.write(
                name,
                file -> content.writeTo(new DigestOutputStream(file, digest) {
                    @Override
                    public void write(byte[] buffer, int offset, int length) throws IOException {
                        super.write(buffer, offset, length);
                        bytes.addAndGet(length);
                        saved.addAndGet(length);
                    }
                }));
        return new Manifest.Entry(name, bytes.get(), HexFormat.of().formatHex(digest.digest()), source.slots());
    }
}
