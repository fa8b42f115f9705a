package dev.torc.backup;

import dev.torc.copy.Copier;
import dev.torc.copy.DatabaseKey;
import dev.torc.copy.Definitions;
import dev.torc.copy.Loss;
import dev.torc.copy.Losses;
import dev.torc.copy.TargetCompression;
import dev.torc.copy.TargetMonitor;
import dev.torc.journal.EntryPieces;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.objects.ObjectStore;
import dev.torc.protocol.client.RespValue;
import dev.torc.snapshot.HeldValue;
import dev.torc.snapshot.RdbWalk;
import dev.torc.snapshot.rdb.DumpPayload;
import dev.torc.snapshot.rdb.RdbReader;
import dev.torc.store.Change;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.marks.MarkNotes;
import dev.torc.store.marks.Marks;
import dev.torc.terminal.ProgressLine;
import dev.torc.terminal.VisibleText;
import dev.torc.text.Plural;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/** Copies a backup into a server or a cluster, which may have other shards than the original one. */
public final class Restore {
    /**
     * @param expired number of keys that were left out because they had expired since the backup
     * @param remarks sentences about settings and users, and about everything that the target lacks
     * @param isWhole false if the target lacks keys, their fields' expiry times, or functions
     */
    public record Result(long keys, long expired, List<String> remarks, boolean isWhole) {}

    private final ObjectStore folder;
    private final Manifest manifest;
    private final ProgressLine progress;
    private final Map<Manifest.Entry, LaterChanges> later = new ConcurrentHashMap<>();
    private final AtomicLong expired = new AtomicLong();

    /** @throws IOException if the folder has no complete backup */
    public Restore(ObjectStore folder, ProgressLine progress) throws IOException {
        this(folder, Manifest.read(folder), progress);
    }

    Restore(ObjectStore folder, Manifest manifest, ProgressLine progress) {
        this.folder = folder;
        this.manifest = manifest;
        this.progress = progress;
    }

    /** Returns the backup's cluster and date. */
    public String title() {
        return "cluster " + manifest.cluster() + ", " + manifest.taken().truncatedTo(ChronoUnit.SECONDS);
    }

    /**
     * Writes settings, keys, functions and users. Call it once.
     *
     * @throws IOException before anything is written if a file is missing or damaged, or the target is not empty or
     *     lacks a database
     */
    public Result into(Cluster target, RestoreOptions options) throws IOException {
        long there = options.replaces ? 0 : target.access().keys(target.now().primaries());
        if (there > 0) {
            throw new IOException(target + " has " + Plural.grouped(there, "key")
                    + " (expected: none, or --replace to overwrite those of the backup)");
        }
        List<ShardNotes> notes = manifest.readAll(folder, progress, "checking", (file, passed) -> {
            LaterChanges changes = later.computeIfAbsent(
                    file.entry(), _ -> new LaterChanges(manifest.files().size()));
            return file.check(changes::add, passed);
        });
        requireDatabases(notes, target);
        List<String> remarks = new ArrayList<>();
        try (ClusterClient client = new ClusterClient(target, Copier.PATIENCE)) {
            // First, because the eviction policy and compression decide whether the keys stay.
            ShardNotes.settings(notes).restore(client, options, remarks::add);
        }
        return TargetMonitor.repeat(
                TargetMonitor.COPIES_MAX, remarks::add, _ -> write(notes, target, options, remarks));
    }

    /** Reads the files once more only if the target lacks a database, whose keys may all have ended. */
    private void requireDatabases(List<ShardNotes> notes, Cluster target) throws IOException {
        Set<Integer> last = notes.stream().map(ShardNotes::lastDatabase).collect(Collectors.toSet());
        if (Copier.missingDatabase(target, last, false).isEmpty()) {
            return;
        }
        Set<Integer> used = new ConcurrentSkipListSet<>();
        manifest.readAll(folder, progress, "checking", (file, passed) -> {
            new Keys(file, notes).read(passed, reader -> used.add(reader.db()), piece -> used.add(piece.db()));
            return true;
        });
        String problem = Copier.missingDatabase(target, used, false);
        if (!problem.isEmpty()) {
            throw new IOException(problem);
        }
    }

    private Result write(List<ShardNotes> notes, Cluster target, RestoreOptions options, List<String> remarks)
            throws IOException {
        Losses losses = new Losses();
        expired.set(0);
        if (notes.stream().anyMatch(ShardNotes::wasCompressed)) {
            TargetCompression.prepare(
                    target, notes.stream().mapToLong(ShardNotes::plainBytes).sum(), remarks::add);
        }
        try (ClusterClient client = new ClusterClient(target, Copier.PATIENCE)) {
            TargetMonitor watch = new TargetMonitor(client);
            Definitions definitions = new Definitions(client, losses);
            if (!options.leavesSettings) {
                definitions.carryPlacement(manifest.homes().rules().groups());
            }
            definitions.carryLibraries(ShardNotes.libraries(notes), true, false);
            Map<String, Marks> marks = new TreeMap<>(marks(notes));
            followedDatabases(client).forEach(source -> marks.putIfAbsent(source, Marks.NONE));
            if (!marks.isEmpty()) {
                changeMarks(client, remarks, "REGION FRESH may have vouched for stale values", Restore::beginRestore);
            }
            List<Long> written = manifest.readAll(folder, progress, "writing", (file, passed) -> {
                try (Copier copier = new Copier(target, true, losses);
                        HeldValue held = new HeldValue()) {
                    new Keys(file, notes).read(passed, reader -> restore(reader, held, copier), copier::change);
                    copier.finish();
                    return copier.written();
                }
            });
            definitions.carryRules(ShardNotes.rules(notes), true, false);
            definitions.carryIndexes(ShardNotes.indexes(notes), true, false);
            if (ShardNotes.indexesOfRedis(notes) > 0) {
                remarks.add(Plural.of(ShardNotes.indexesOfRedis(notes), "search index", "search indexes")
                        + " of Redis left out: FT.CREATE builds an index again");
            }
            carryPast(notes, client, remarks);
            lowerMarks(marks, client, remarks);
            Map<String, String> users = ShardNotes.users(notes);
            if (options.leavesUsers) {
                remark(remarks, "Users left out", users.keySet());
            } else {
                List<String> different = definitions.carryUsers(users, true, false);
                remark(remarks, "Users created", definitions.created());
                remark(remarks, "Users left as the target has them, although the backup's differ", different);
            }
            watch.check(losses);
            losses.lines().forEach(line -> remarks.add(VisibleText.of(line)));
            Set<Loss> failures = losses.reasons();
            failures.removeAll(
                    Set.of(Loss.USERS, Loss.ATTRIBUTES, Loss.SHIELD_RULES, Loss.PLACEMENT_RULES, Loss.INDEXES));
            if (options.acceptsEvictions) {
                failures.remove(Loss.EVICTED);
            } else if (failures.contains(Loss.EVICTED)) {
                remarks.add(TargetMonitor.EVICTION_ADVICE);
            }
            return new Result(written.stream().reduce(0L, Long::sum), expired.get(), remarks, failures.isEmpty());
        }
    }

    /** Returns how far the whole backup has heard each source. */
    private Map<String, Marks> marks(List<ShardNotes> notes) {
        List<Map<String, Marks>> ofFiles = new ArrayList<>();
        for (int i = 0; i < notes.size(); i++) {
            SlotSet slots = manifest.files().get(i).slots();
            if (!slots.isEmpty()) {
                ofFiles.add(notes.get(i).marks(slots));
            }
        }
        return MarkNotes.lowest(ofFiles);
    }

    /** Returns the databases that the target follows. A backup without marks of one may have any of its old values. */
    private static List<String> followedDatabases(ClusterClient client) throws IOException {
        String field = "source_database_";
        return client.atAll(node -> node.info("regions").fields().keySet()).stream()
                .flatMap(Set::stream)
                .filter(name -> name.startsWith(field))
                .map(name -> "database:" + name.substring(field.length()))
                .toList();
    }

    /** Keeps a shard from vouching for its values until {@link #lowerMarks}, also if the restore breaks off. */
    private static RespValue beginRestore(NodeClient node) throws IOException {
        String token = node.ask("REGION", "MARKS", Marks.RESTORE).item(0).text();
        return node.ask("REGION", "MARKS", Marks.RESTORE, "RAISE", token, "backup 1");
    }

    /** Has the target refuse the late values of other regions that the backup's cluster would have refused. */
    private static void carryPast(List<ShardNotes> notes, ClusterClient client, List<String> remarks)
            throws IOException {
        for (Map.Entry<String, Long> note : ShardNotes.past(notes).entrySet()) {
            byte[] text = note.getKey().getBytes(StandardCharsets.ISO_8859_1);
            changeMarks(
                    client,
                    remarks,
                    "Invalidated values that are on their way from other regions may be stored",
                    node -> node.ask("REGION", "PAST", text, note.getValue()));
        }
    }

    /** Has the target hear again what other regions have changed since the backup. */
    private static void lowerMarks(Map<String, Marks> marks, ClusterClient client, List<String> remarks)
            throws IOException {
        for (Map.Entry<String, Marks> source : marks.entrySet()) {
            changeMarks(
                    client,
                    remarks,
                    "Values that " + source.getKey() + " has changed since the backup stay stale",
                    node -> node.ask("REGION", "MARKS", source.getKey(), "LOWER", source.getValue()));
        }
        if (!marks.isEmpty()) {
            changeMarks(
                    client,
                    remarks,
                    "REGION FRESH may fail until REGION MARKS " + Marks.RESTORE + " DROP",
                    node -> node.ask("REGION", "MARKS", Marks.RESTORE, "DROP"));
        }
    }

    /** @param consequence what the user must know if a shard refuses */
    private static void changeMarks(
            ClusterClient client, List<String> remarks, String consequence, ClusterClient.Dialogue<RespValue> change)
            throws IOException {
        try {
            client.atAll(change);
        } catch (RefusedException e) {
            if (!e.error().startsWith("ERR unknown")) { // Redis and older releases keep no marks
                remarks.add(VisibleText.of(consequence + ": " + e.getMessage()));
            }
        }
    }

    private static void remark(List<String> remarks, String beginning, Collection<String> names) {
        if (!names.isEmpty()) {
            remarks.add(beginning + ": " + VisibleText.of(String.join(", ", names)));
        }
    }

    private static void restore(RdbReader reader, HeldValue held, Copier copier) throws IOException {
        DatabaseKey key = DatabaseKey.of(reader.db(), reader.key().toArray());
        if (reader.extension() == 0) {
            copier.restore(key, Math.max(0, reader.expireAtMs()), DumpPayload.ofEntry(reader));
        } else {
            // RESTORE keeps the age of tags, so an earlier invalidation at the target would end the key.
            held.read(reader).effects(key.database(), key.bytes(), copier::change);
        }
    }

    /** Finds the living keys of one file. */
    private final class Keys {
        private final ShardFile file;
        private final ShardNotes notes;
        private boolean takesPieces;

        Keys(ShardFile file, List<ShardNotes> all) {
            this.file = file;
            this.notes = all.get(manifest.files().indexOf(file.entry()));
        }

        /** Hands the keys of a dump to {@code dumped}, and those of a file of entries to {@code pieces}. */
        void read(LongConsumer passed, RdbWalk.Visitor dumped, EntryPieces.Taker<IOException> pieces)
                throws IOException {
            if (file.entry().isDump()) {
                file.readDump(reader -> take(reader, dumped), passed);
            } else {
                LaterChanges changes = Objects.requireNonNull(later.get(file.entry()));
                FinalEntries.read(file, changes, FinalEntries.PART_BYTES, passed, piece -> take(piece, pieces));
            }
        }

        private void take(RdbReader reader, RdbWalk.Visitor to) throws IOException {
            if (lives(DatabaseKey.of(reader.db(), reader.key().toArray()), reader.expireAtMs())) {
                to.entry(reader);
            }
        }

        private void take(Change piece, EntryPieces.Taker<IOException> to) throws IOException {
            if (piece.effect() == Change.Effect.SET) {
                takesPieces = lives(DatabaseKey.of(piece.db(), piece.keyToArray()), piece.expireAtMs());
            }
            if (takesPieces) {
                to.take(piece);
            }
        }

        /** @param expireAtMs Unix milliseconds; negative for never */
        private boolean lives(DatabaseKey key, long expireAtMs) {
            if (!manifest.counts(key, file.entry())) {
                return false;
            }
            if (expireAtMs >= 0 && expireAtMs <= System.currentTimeMillis()) {
                expired.incrementAndGet();
                return false;
            }
            return !notes.outdates(key, manifest.homes());
        }
    }
}
