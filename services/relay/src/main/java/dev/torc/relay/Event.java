package dev.torc.relay;

import dev.torc.store.SlotSet;
import dev.torc.store.Slots;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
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
     * @param hash of the tag's name. Released versions know only its lower half, and leave the upper half 0
     * @param number of the invalidation at its origin; 0 if that is unknown
     */
    record Tag(long hash, long number) {
        static Tag ofReleasedVersion(int lowerHalf) {
            return new Tag(Integer.toUnsignedLong(lowerHalf), 0);
        }
    }

    /** Tags were invalidated. The record's key has what released relays do not know, because they ignore it. */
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
                Tag half = Tag.ofReleasedVersion(value.getInt());
                tags.add(rest == null ? half : new Tag((long) rest.getInt() << 32 | half.hash, rest.getLong()));
            }
            return new Tags(tags);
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
            return new Clock(partitions, shards, heard);
        }
    }

    /**
     * The region cannot name the keys that have changed in some slots. Others forget what they have there, unless it is
     * replicated.
     */
    record Forget(int firstSlot, int lastSlot, Reason reason) implements Event {
        private static final char TYPE = 'F';

        /** The record's key has the reason. Released relays ignore it. */
        enum Reason {
            LOST_KEYS,
            /** Invalidations of tags may be lost too, so replicated values with tags go as well. */
            LOST_TAGS,
            /** A family of tags was invalidated. Only a region with a released relay or node forgets. */
            FAMILY
        }

        private static final byte[] TAGS_KEY = "tags".getBytes(StandardCharsets.US_ASCII);
        private static final byte[] FAMILY_KEY = "family".getBytes(StandardCharsets.US_ASCII);

        Forget(int firstSlot, int lastSlot) {
            this(firstSlot, lastSlot, Reason.LOST_KEYS);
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
                case FAMILY -> FAMILY_KEY;
            };
        }

        @Override
        public byte[] recordValue() {
            return concat(TYPE, (firstSlot + " " + lastSlot).getBytes(StandardCharsets.US_ASCII));
        }

        static Forget read(byte @Nullable [] key, String text) {
            Reason reason =
                    key == null ? Reason.LOST_KEYS : Arrays.equals(key, FAMILY_KEY) ? Reason.FAMILY : Reason.LOST_TAGS;
            String[] words = text.split(" ", 2);
            int first = slot(words[0]);
            return new Forget(first, Math.max(first, slot(words[words.length - 1])), reason);
        }
    }

    /**
     * INVALIDATE MATCH: keys of some slots whose names match a pattern are out of date.
     *
     * @param asOfMs replicated values that were written after this time stay
     * @param slots at least one, all of one partition
     */
    record Match(byte[] pattern, long asOfMs, SlotSet slots) implements Event {
        private static final char TYPE = 'M';

        @Override
        public byte[] recordKey() {
            return pattern;
        }

        @Override
        public byte[] recordValue() {
            return concat(TYPE, (asOfMs + " " + slots).getBytes(StandardCharsets.US_ASCII));
        }

        int firstSlot() {
            return IntStream.range(0, Slots.COUNT)
                    .filter(slots::contains)
                    .findFirst()
                    .orElse(0);
        }

        static Match read(byte[] pattern, String text) {
            String[] words = text.split(" ", 3);
            return new Match(pattern, Long.parseLong(words[0]), SlotSet.parse(words.length > 1 ? words[1] : ""));
        }
    }

    /**
     * Digests of the replicated keys in some slots. Who has others answers with the events of these slots.
     *
     * @param rounds how often regions may still answer each other about these slots
     * @param digests of the first slot and those behind it, without blanks
     */
    record Digests(int rounds, int firstSlot, List<String> digests) implements Event {
        private static final char TYPE = 'D';

        @Override
        public byte[] recordValue() {
            return concat(
                    TYPE,
                    (rounds + " " + firstSlot + " " + String.join(" ", digests)).getBytes(StandardCharsets.US_ASCII));
        }

        static Digests read(String text) {
            List<String> words = List.of(text.split(" ", -1));
            int first = words.size() < 3 ? -1 : slot(words.get(1));
            if (first < 0 || first + words.size() - 2 > Slots.COUNT) {
                throw new NumberFormatException(words.size() + " words");
            }
            return new Digests(Math.min(Integer.parseInt(words.get(0)), ROUNDS), first, words.subList(2, words.size()));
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
                case Forget.TYPE -> Forget.read(key, new String(body, StandardCharsets.US_ASCII));
                case Match.TYPE -> key == null ? null : Match.read(key, new String(body, StandardCharsets.US_ASCII));
                case Digests.TYPE -> Digests.read(new String(body, StandardCharsets.US_ASCII));
                default -> null;
            };
        } catch (IllegalArgumentException e) {
            return null;
        }
    }
}
