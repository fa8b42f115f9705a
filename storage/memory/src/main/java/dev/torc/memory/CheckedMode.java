package dev.torc.memory;

/**
 * Switches on assertions that are too expensive for production: about locks, rights, freed memory and the ends of
 * buffers.
 *
 * <p>The environment variable {@code TORC_CHECKED=true} turns the mode on. The build sets it for all tests, and the
 * servers that tests start inherit it. In an IDE, tests set the system property {@code torc.checked} instead.
 * {@link #ON} is a constant to the JIT compiler, so code behind {@code if (CheckedMode.ON)} costs nothing without the
 * mode.
 */
public final class CheckedMode {
    public static final boolean ON =
            Boolean.parseBoolean(System.getProperty("torc.checked", System.getenv("TORC_CHECKED")));

    private CheckedMode() {}
}
