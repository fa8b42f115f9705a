package dev.torc.memory;

/** The operating system and processor. Every use of a call that only Linux has asks here first. */
public final class Platform {
    public static final boolean IS_MAC = System.getProperty("os.name").startsWith("Mac");
    public static final boolean IS_X86_64 = System.getProperty("os.arch").equals("amd64");
    public static final boolean IS_ARM_64 = System.getProperty("os.arch").equals("aarch64");

    /**
     * {@code TORC_PORTABLE=true} turns this off on Linux too, so that the code for other systems can be tested there.
     */
    public static final boolean HAS_LINUX_CALLS =
            System.getProperty("os.name").equals("Linux") && !Boolean.parseBoolean(System.getenv("TORC_PORTABLE"));

    private Platform() {}
}
