package dev.torc.peers;

/** Chooses how many rounds, seeds or variants a large test runs. */
public final class Effort {
    private Effort() {}

    /** Returns {@code brief} in CI's run, which sets {@code -Dtorc.brief=true}, and {@code full} in any other. */
    public static <T> T of(T brief, T full) {
        return Boolean.getBoolean("torc.brief") ? brief : full;
    }
}
