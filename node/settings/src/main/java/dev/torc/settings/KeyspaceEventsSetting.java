package dev.torc.settings;

import dev.torc.protocol.text.QuotedWords;
import java.util.List;

/** {@code notify-keyspace-events}: classes of events, given as letters and kept as Redis's bits. */
public final class KeyspaceEventsSetting extends Setting<Integer> {
    public static final int KEYSPACE = 1;
    public static final int KEYEVENT = 1 << 1;
    public static final int GENERIC = 1 << 2;
    public static final int STRING = 1 << 3;
    public static final int LIST = 1 << 4;
    public static final int SET = 1 << 5;
    public static final int HASH = 1 << 6;
    public static final int SORTED_SET = 1 << 7;
    public static final int EXPIRED = 1 << 8;
    public static final int EVICTED = 1 << 9;
    public static final int STREAM = 1 << 10;
    public static final int KEY_MISS = 1 << 11;
    public static final int MODULE = 1 << 13;
    public static final int NEW = 1 << 14;
    public static final int OVERWRITTEN = 1 << 15;
    public static final int TYPE_CHANGED = 1 << 16;

    /** Channels that tell the changed fields of a hash: by key, by event, by key and field, by event and key. */
    public static final int SUBKEYSPACE = 1 << 19;

    public static final int SUBKEYEVENT = 1 << 20;
    public static final int SUBKEYSPACE_ITEM = 1 << 21;
    public static final int SUBKEYSPACE_EVENT = 1 << 22;
    private static final int ARRAY = 1 << 23;

    private static final int ALL =
            GENERIC | STRING | LIST | SET | HASH | SORTED_SET | EXPIRED | EVICTED | STREAM | MODULE | ARRAY;

    /** The letters in the order in which they are shown. "A" hides those before {@link #FIRST_ALWAYS_SHOWN}. */
    private static final String LETTERS = "g$lshzxetdanocKEmSTIV";

    private static final int[] BITS = {
        GENERIC,
        STRING,
        LIST,
        SET,
        HASH,
        SORTED_SET,
        EXPIRED,
        EVICTED,
        STREAM,
        MODULE,
        ARRAY,
        NEW,
        OVERWRITTEN,
        TYPE_CHANGED,
        KEYSPACE,
        KEYEVENT,
        KEY_MISS,
        SUBKEYSPACE,
        SUBKEYEVENT,
        SUBKEYSPACE_ITEM,
        SUBKEYSPACE_EVENT
    };
    private static final int FIRST_ALWAYS_SHOWN = LETTERS.indexOf('K');

    KeyspaceEventsSetting(Spec spec) {
        super(spec, 0);
    }

    @Override
    Integer parse(List<String> words) throws InvalidValueException {
        int bits = 0;
        for (char letter : words.getFirst().toCharArray()) {
            int index = LETTERS.indexOf(letter);
            if (index < 0 && letter != 'A') {
                throw new InvalidValueException("Invalid event class character. Use 'Ag$lshzxeKEtmdnocaSTIV'.");
            }
            bits |= index < 0 ? ALL : BITS[index];
        }
        return bits;
    }

    @Override
    String text(Integer shown) {
        return letters(shown, FIRST_ALWAYS_SHOWN);
    }

    /** @param behindAll the first letter that may follow "A" */
    private static String letters(int shown, int behindAll) {
        boolean all = (shown & ALL) == ALL;
        StringBuilder letters = new StringBuilder(all ? "A" : "");
        for (int i = all ? behindAll : 0; i < BITS.length; i++) {
            if ((shown & BITS[i]) != 0) {
                letters.append(LETTERS.charAt(i));
            }
        }
        return letters.toString();
    }

    @Override
    public String exactText() {
        return letters(value(), LETTERS.indexOf('n'));
    }

    @Override
    void rewrite(Rewriter rewriter) {
        rewriter.line(name(), QuotedWords.quote(exactText()), !isDefault());
    }
}
