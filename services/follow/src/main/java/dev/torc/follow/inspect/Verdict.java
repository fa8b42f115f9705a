package dev.torc.follow.inspect;

/** What the inspector has found out about a key. */
sealed interface Verdict {
    Verdict RIGHT = new Right();
    Verdict CHANGED = new Changed();

    /** The value agrees with its row. */
    record Right() implements Verdict {}

    /** The value or its row changed while the inspector looked. */
    record Changed() implements Verdict {}

    /** @param reason has nothing of the key or its value, so that equal reasons can be counted */
    record NotComparable(String reason) implements Verdict {}

    /** @param what says which column differs, without values */
    record Different(String what, String cached, String stored) implements Verdict {
        private static final int SHOWN_MAX = 100;

        public Different {
            cached = shortened(cached);
            stored = shortened(stored);
        }

        private static String shortened(String text) {
            return text.length() > SHOWN_MAX ? text.substring(0, SHOWN_MAX) + "..." : text;
        }
    }
}
