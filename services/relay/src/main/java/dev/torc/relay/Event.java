package dev.torc.relay;

import dev.torc.store.Invalidations;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import dev.torc.store.marks.Marks;
import dev.torc.text.Plural;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a region tells the others, as a record of its Kafka topic. {@code docs/format/relay.md} has the layout. Relays
 * pass over events of a type that they do not know, so that newer ones can say more.
 */
sealed interface Event {
    /** The record's key, if the event is about one key. Kafka's tools show it. */
    default byte @Nullable [] recordKey() {
        return null;
    }

    byte[] recordValue();

    /**
     * A key has changed.
     *
     * @param state what {@code REGION CHANGED} replied and {@code REGION MERGE} takes
     */
    record Key(byte[] key, byte[] state) implements Event {
        private static final char TYPE = 'K';

        @Override
        public byte[] recordKey() {
            return key;
        }

        @Override
        public byte[] recordValue() {
            return concat(TYPE, state);
        }
    }

    /**
     * The invalidation of one tag.
     *
     * @param hash of the tag's name. Records of format level 2 have only its lower half
     * @param number of the invalidation at its origin; 0 if that is unknown
     */
    record Tag(long hash, long number) {
        /** Takes a number that cannot be one for unknown. */
        static Tag checked(long hash, long number) {
            return new Tag(hash, Invalidations.isNumber(number) ? number : 0);
        }
    }

    /** Tags were invalidated. The record's key has the numbers and the hashes' upper halves. */
    record Tags(List<Tag> tags) implements Event {
        private static final char TYPE = 'T';
        private static final int KEY_BYTES = Integer.BYTES + Long.BYTES;

        @Override
        public byte[] recordKey() {
            ByteBuffer bytes = ByteBuffer.allocate(tags.size() * KEY_BYTES);
            tags.forEach(tag -> bytes.putInt((int) (tag.hash >>> 32)).putLong(tag.number));
            return bytes.array();
        }

        @Override
        public byte[] recordValue() {
            ByteBuffer bytes = ByteBuffer.allocate(tags.size() * Integer.BYTES);
            tags.forEach(tag -> bytes.putInt((int) tag.hash));
            return concat(TYPE, bytes.array());
        }

        static Tags read(byte @Nullable [] key, ByteBuffer value) {
            int count = value.remaining() / Integer.BYTES;
            ByteBuffer rest = key != null && key.length == count * KEY_BYTES ? ByteBuffer.wrap(key) : null;
            List<Tag> tags = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                Tag half = new Tag(Integer.toUnsignedLong(value.getInt()), 0);
                tags.add(rest == null ? half : Tag.checked((long) rest.getInt() << 32 | half.hash, rest.getLong()));
            }
            require(count > 0);
            return new Tags(tags);
        }
    }

    /**
     * Earlier invalidations of tags, which a region may have missed. They end only values with lower numbers. An event
     * without tags begins each such series.
     */
    record Retold(List<Tag> tags) implements Event {
        static final Retold BEGINNING = new Retold(List.of());

        private static final char TYPE = 'R';

        @Override
        public byte[] recordValue() {
            ByteBuffer bytes = ByteBuffer.allocate(tags.size() * 2 * Long.BYTES);
            tags.forEach(tag -> bytes.putLong(tag.hash).putLong(tag.number));
            return concat(TYPE, bytes.array());
        }

        static Retold read(ByteBuffer value) {
            List<Tag> tags = new ArrayList<>();
            while (value.remaining() >= 2 * Long.BYTES) {
                tags.add(Tag.checked(value.getLong(), value.getLong()));
            }
            return new Retold(tags);
        }
    }

    /**
     * The region no longer knows its invalidations up to a number. Of the tagged values from before, others keep only
     * those that live there.
     *
     * @param slots at least one, all of one partition
     * @param list what {@code REGION RETAIN} takes
     */
    record Living(long floor, SlotSet slots, byte[] list) implements Event {
        private static final char TYPE = 'L';

        @Override
        public byte[] recordKey() {
            return (floor + " " + slots).getBytes(StandardCharsets.US_ASCII);
        }

        @Override
        public byte[] recordValue() {
            return concat(TYPE, list);
        }

        static Living read(String key, byte[] list) {
            String[] words = key.split(" ", 3);
            long floor = Long.parseLong(words[0]);
            require(Invalidations.isNumber(floor) && list.length >= 2 * Long.BYTES && list.length % Long.BYTES == 0);
            return new Living(floor, someSlots(words), list);
        }
    }

    /**
     * All that the region wrote before a time is ahead of this event in the partition.
     *
     * @param partitions of the region's topic
     * @param shards the time for each shard of the region; 0 where another relay tells it
     * @param heard up to when the region has everything from each other region
     */
    record Clock(int partitions, Map<String, Long> shards, Map<String, Long> heard) implements Event {
        private static final char TYPE = 'C';

        @Override
        public byte[] recordValue() {
            StringBuilder text = new StringBuilder("partitions " + partitions + "\n");
            shards.forEach((name, timeMs) -> text.append("shard " + name + " " + timeMs + "\n"));
            heard.forEach((name, timeMs) -> text.append("heard " + name + " " + timeMs + "\n"));
            return concat(TYPE, text.toString().getBytes(StandardCharsets.UTF_8));
        }

        static Clock read(byte[] bytes) {
            int partitions = 0;
            Map<String, Long> shards = new LinkedHashMap<>();
            Map<String, Long> heard = new LinkedHashMap<>();
            for (String line : new String(bytes, StandardCharsets.UTF_8).split("\n", -1)) {
                String[] words = line.split(" ", -1);
                if (words.length == 2 && words[0].equals("partitions")) {
                    partitions = Integer.parseInt(words[1]);
                } else if (words.length == 3 && words[0].equals("shard")) {
                    shards.put(words[1], Long.parseLong(words[2]));
                } else if (words.length == 3 && words[0].equals("heard")) {
                    heard.put(words[1], Long.parseLong(words[2]));
                }
            }
            require(partitions >= 0 && partitions <= Marks.PARTITIONS_MAX);
            require(Stream.concat(shards.values().stream(), heard.values().stream())
                    .allMatch(timeMs -> timeMs >= 0));
            return new Clock(partitions, shards, heard);
        }
    }

    /**
     * The region cannot name the keys that have changed in some slots. Others forget what they have there, unless it is
     * replicated.
     */
    record Forget(int firstSlot, int lastSlot, Reason reason) implements Event {
        private static final char TYPE = 'F';

        /** The record's key has the reason. */
        enum Reason {
            LOST_KEYS,
            /** Invalidations may be lost too, and do not come again. So replicated values with tags go as well. */
            LOST_TAGS,
            /** Invalidations may be lost too, and come again. */
            RETOLD_TAGS,
            /** A family of tags was invalidated. Relays of 1.2.0 write this after its tags, which suffice. */
            FAMILY
        }

        private static final byte[] TAGS_KEY = "tags".getBytes(StandardCharsets.US_ASCII);
        private static final byte[] RETOLD_KEY = "retold".getBytes(StandardCharsets.US_ASCII);
        private static final byte[] FAMILY_KEY = "family".getBytes(StandardCharsets.US_ASCII);

        Forget(int firstSlot, int lastSlot) {
            this(firstSlot, lastSlot, Reason.LOST_KEYS);
        }

        /** Returns an event for each range of adjacent slots. */
        static List<Forget> all(SlotSet slots, Reason reason) {
            List<Forget> ranges = new ArrayList<>();
            slots.forEachRange((first, last) -> ranges.add(new Forget(first, last, reason)));
            return ranges;
        }

        /** Returns the same event for other slots. */
        Forget of(int first, int last) {
            return new Forget(first, last, reason);
        }

        @Override
        public byte @Nullable [] recordKey() {
            return switch (reason) {
                case LOST_KEYS -> null;
                case LOST_TAGS -> TAGS_KEY;
                case RETOLD_TAGS -> RETOLD_KEY;
                case FAMILY -> FAMILY_KEY;
            };
        }

        @Override
        public byte[] recordValue() {
            return concat(TYPE, (firstSlot + " " + lastSlot).getBytes(StandardCharsets.US_ASCII));
        }

        static Forget read(byte @Nullable [] key, String text) {
            Reason reason = Arrays.stream(Reason.values())
                    .filter(each -> Arrays.equals(key, new Forget(0, 0, each).recordKey()))
                    .findAny()
                    .orElse(Reason.LOST_TAGS);
            String[] words = text.split(" ", 2);
            int first = slot(words[0]);
            return new Forget(first, Math.max(first, slot(words[words.length - 1])), reason);
        }
    }

    /**
     * INVALIDATE MATCH: keys of some slots whose names match a pattern are out of date.
     *
     * @param asOfMs replicated values that were written after this time stay
     * @param slots at least one. In a record they are all of one partition
     * @param isRetold whether it is an earlier pattern, which a region may have missed
     * @param scope narrows the keys of the slots
     */
    record Match(byte[] pattern, long asOfMs, SlotSet slots, boolean isRetold, KeyScope scope) implements Event {
        private static final char TYPE = 'M';
        private static final char RETOLD_TYPE = 'P';

        Match(byte[] pattern, long asOfMs, SlotSet slots) {
            this(pattern, asOfMs, slots, false, KeyScope.ALL);
        }

        @Override
        public byte[] recordKey() {
            return pattern;
        }

        @Override
        public byte[] recordValue() {
            String keys = scope.equals(KeyScope.ALL) ? "" : " " + scope.homeSlots() + " " + scope.rules();
            return concat(
                    isRetold ? RETOLD_TYPE : TYPE, (asOfMs + " " + slots + keys).getBytes(StandardCharsets.US_ASCII));
        }

        static Match read(byte[] pattern, String text, boolean isRetold) {
            String[] words = text.split(" ", 5);
            long asOfMs = Long.parseLong(words[0]);
            require(asOfMs >= 0);
            KeyScope scope = words.length < 4 ? KeyScope.ALL : KeyScope.parse(words[2], words[3]);
            return new Match(pattern, asOfMs, someSlots(words), isRetold, scope);
        }
    }

    /**
     * Digests of the replicated keys in some slots. Who has others answers with the events of these slots.
     *
     * @param rounds how often regions may still answer each other about these slots
     * @param digests of the first slot and those behind it, without blanks
     */
    record Digests(int rounds, int firstSlot, List<String> digests, Scope scope) implements Event {
        private static final char TYPE = 'D';

        /** What a question asks for, and what has come ahead of an answer. The record's key has it. */
        enum Scope {
            KEYS,
            /** The keys, and the invalidations that the region remembers. */
            HISTORY
        }

        Digests(int rounds, int firstSlot, List<String> digests) {
            this(rounds, firstSlot, digests, Scope.KEYS);
        }

        SlotSet slots() {
            return SlotSet.range(firstSlot, firstSlot + digests.size() - 1);
        }

        @Override
        public byte[] recordKey() {
            return scope.name().toLowerCase(Locale.ROOT).getBytes(StandardCharsets.US_ASCII);
        }

        @Override
        public byte[] recordValue() {
            return concat(
                    TYPE,
                    (rounds + " " + firstSlot + " " + String.join(" ", digests)).getBytes(StandardCharsets.US_ASCII));
        }

        static Digests read(@Nullable String key, String text) {
            List<String> words = List.of(text.split(" ", -1));
            int first = words.size() < 3 ? -1 : slot(words.get(1));
            if (first < 0 || first + words.size() - 2 > Slots.COUNT) {
                throw new NumberFormatException(Plural.of(words.size(), "word"));
            }
            int rounds = Math.clamp(Integer.parseInt(words.get(0)), 0, ROUNDS);
            Scope scope = "history".equals(key) ? Scope.HISTORY : Scope.KEYS;
            return new Digests(rounds, first, words.subList(2, words.size()), scope);
        }
    }

    /** Enough for both sides to send what they have. */
    int ROUNDS = 2;

    private static int slot(String text) {
        int slot = Integer.parseInt(text);
        if (slot < 0 || slot >= Slots.COUNT) {
            throw new NumberFormatException(text);
        }
        return slot;
    }

    /** Returns the slots in the second word. */
    private static SlotSet someSlots(String[] words) {
        SlotSet slots = SlotSet.parse(words.length > 1 ? words[1] : "");
        require(!slots.isEmpty());
        return slots;
    }

    private static void require(boolean isPossible) {
        if (!isPossible) {
            throw new IllegalArgumentException("damaged record");
        }
    }

    private static String ascii(byte[] bytes) {
        return new String(bytes, StandardCharsets.US_ASCII);
    }

    private static byte[] concat(char type, byte[] body) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(1 + body.length);
        bytes.write(type);
        bytes.writeBytes(body);
        return bytes.toByteArray();
    }

    /** Returns the event in a record, or null if it is none that this version knows. */
    static @Nullable Event read(byte @Nullable [] key, byte @Nullable [] value) {
        if (value == null || value.length == 0) {
            return null;
        }
        byte[] body = Arrays.copyOfRange(value, 1, value.length);
        try {
            return switch (value[0]) {
                case Key.TYPE -> key == null ? null : new Key(key, body);
                case Tags.TYPE -> Tags.read(key, ByteBuffer.wrap(body));
                case Clock.TYPE -> Clock.read(body);
                case Forget.TYPE -> Forget.read(key, ascii(body));
                case Match.TYPE, Match.RETOLD_TYPE ->
                    key == null ? null : Match.read(key, ascii(body), value[0] == Match.RETOLD_TYPE);
                case Retold.TYPE -> Retold.read(ByteBuffer.wrap(body));
                case Living.TYPE -> key == null ? null : Living.read(ascii(key), body);
                case Digests.TYPE -> Digests.read(key == null ? null : ascii(key), ascii(body));
                default -> null;
            };
        } catch (IllegalArgumentException e) {
            return null;
        }
    }
}
