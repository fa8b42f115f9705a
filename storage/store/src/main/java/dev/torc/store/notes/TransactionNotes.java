package dev.torc.store.notes;

import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import dev.torc.store.notes.OpenTransaction.Decision;
import dev.torc.store.notes.OpenTransaction.Part;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A shard's open cross-shard transactions, and the hash slots that they reserve.
 *
 * <p>This state changes only by applying notes, so a replica, a full sync and a restart all arrive at the primary's
 * reservations. The notes have the number 0, and are not kept among the other {@link Notes}.
 *
 * <pre>
 * txn data BYTES                                     the next piece of the commands of the part that follows
 * txn part ID SLOT TIME DECIDER RESERVED DB USER     a {@link Part}
 * txn commit ID SLOT TIME PARTICIPANT,...            a {@link Decision}
 * txn end ID                                         removes either
 * </pre>
 *
 * <p>Thread-safe. The notes of one record must be applied without other transaction notes between them.
 */
public final class TransactionNotes {
    /** First word of the notes. */
    public static final String WORD = "txn ";

    /** Precedes the ID in the note that adds a part. */
    public static final String PART = WORD + "part ";

    /** Maximum number of open transactions. */
    public static final int COUNT_MAX = 10_000;

    /** Maximum heap that they take together, in bytes. */
    public static final int BYTES_MAX = 16 << 20;

    /** The limit for one part's commands, so that it cannot keep all others out. */
    public static final int COMMAND_BYTES_MAX = BYTES_MAX / 2;

    private static final String DATA = WORD + "data ";
    private static final int PIECE = Notes.TEXT_MAX - DATA.length();
    private static final int PARTICIPANT_BYTES = 24;

    private final Map<String, OpenTransaction> byId = new LinkedHashMap<>();
    private final AtomicReferenceArray<@Nullable Part> bySlot = new AtomicReferenceArray<>(Slots.COUNT);
    private final List<String> pieces = new ArrayList<>();
    private long bytes;
    private long partsEver;
    private volatile int parts;
    private volatile Runnable onEnd = () -> {};

    /** Whether any slot is reserved. One volatile read. */
    public boolean hasParts() {
        return parts > 0;
    }

    public int parts() {
        return parts;
    }

    /** Returns how many parts this process has had, including those that it has loaded or replicated. */
    public synchronized long partsEver() {
        return partsEver;
    }

    /** Returns the part that reserves a hash slot, or null. */
    public @Nullable Part reserving(int slot) {
        return parts > 0 ? bySlot.get(slot) : null;
    }

    public synchronized @Nullable OpenTransaction find(String id) {
        return byId.get(id);
    }

    /** Returns the open transactions, oldest first. */
    public synchronized List<OpenTransaction> all() {
        return List.copyOf(byId.values());
    }

    /** Returns the oldest open transaction of a kind, or null. */
    public synchronized <T extends OpenTransaction> @Nullable T oldest(Class<T> kind) {
        return byId.values().stream()
                .filter(kind::isInstance)
                .map(kind::cast)
                .findFirst()
                .orElse(null);
    }

    /** Whether a primary may add a record. A replica follows its primary regardless. */
    public synchronized boolean hasRoomFor(OpenTransaction open) {
        return byId.size() < COUNT_MAX && bytes + bytesOf(open) <= BYTES_MAX;
    }

    private static long bytesOf(OpenTransaction open) {
        return switch (open) {
            case Part part -> part.commands().length();
            case Decision decision ->
                (long) PARTICIPANT_BYTES * decision.participants().size();
        };
    }

    /** Sets what runs after a record has been removed. Partitions are locked then. */
    public void onEnd(Runnable listener) {
        onEnd = listener;
    }

    /** Returns the texts of the notes that add a record. */
    public static List<String> texts(OpenTransaction open) {
        String head = open.id() + " " + open.slot() + " " + open.createdMs() + " ";
        return switch (open) {
            case Part part -> {
                List<String> texts = new ArrayList<>();
                String commands = part.commands();
                for (int from = 0; from < commands.length(); from += PIECE) {
                    texts.add(DATA + commands.substring(from, Math.min(from + PIECE, commands.length())));
                }
                texts.add(
                        PART + head + part.deciderSlot() + " " + part.reserved() + " " + part.db() + " " + part.user());
                yield texts;
            }
            case Decision decision ->
                List.of(WORD + "commit " + head
                        + decision.participants().stream().map(String::valueOf).collect(Collectors.joining(",")));
        };
    }

    /** Returns the text of the note that removes a record. */
    public static String endOf(OpenTransaction open) {
        return WORD + "end " + open.id();
    }

    /** Returns the notes that carry all records to a snapshot or a replica. */
    public List<Notes.Note> notes() {
        return all().stream()
                .flatMap(open -> texts(open).stream())
                .map(text -> new Notes.Note(0, text, 0))
                .toList();
    }

    /** Applies a note. Returns false if it is malformed. */
    boolean apply(String text) {
        if (text.startsWith(DATA)) {
            addPiece(text.substring(DATA.length()));
            return true;
        }
        String[] words = text.split(" ", 9);
        try {
            switch (words[1]) {
                case "part" -> add(partOf(words));
                case "commit" -> add(decisionOf(words));
                case "end" -> {
                    remove(words[2]);
                    onEnd.run();
                }
                default -> throw new IllegalArgumentException(words[1]);
            }
            return true;
        } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
            return false;
        }
    }

    private synchronized void addPiece(String piece) {
        pieces.add(piece);
    }

    private synchronized Part partOf(String[] words) {
        String commands = String.join("", pieces);
        pieces.clear();
        return new Part(
                words[2],
                slotOf(words[3]),
                Long.parseLong(words[4]),
                slotOf(words[5]),
                SlotSet.parse(words[6]),
                Integer.parseInt(words[7]),
                words[8],
                commands);
    }

    private static Decision decisionOf(String[] words) {
        List<Integer> participants = Arrays.stream(words[5].split(",", -1))
                .map(TransactionNotes::slotOf)
                .toList();
        return new Decision(words[2], slotOf(words[3]), Long.parseLong(words[4]), participants);
    }

    private static int slotOf(String word) {
        return Objects.checkIndex(Integer.parseInt(word), Slots.COUNT);
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // written only under the monitor
    private synchronized void add(OpenTransaction open) {
        remove(open.id());
        byId.put(open.id(), open);
        bytes += bytesOf(open);
        if (open instanceof Part part) {
            part.reserved().stream().forEach(slot -> bySlot.set(slot, part));
            parts++;
            partsEver++;
        }
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // written only under the monitor
    private synchronized void remove(String id) {
        OpenTransaction open = byId.remove(id);
        bytes -= open == null ? 0 : bytesOf(open);
        if (open instanceof Part part) {
            part.reserved().stream().forEach(slot -> bySlot.compareAndSet(slot, part, null));
            parts--;
        }
    }

    /** Removes all records, because other data is about to be loaded. */
    void clear() {
        synchronized (this) {
            all().forEach(open -> remove(open.id()));
            pieces.clear();
        }
        onEnd.run();
    }
}
