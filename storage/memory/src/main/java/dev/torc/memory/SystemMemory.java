package dev.torc.memory;

import java.lang.foreign.MemorySegment;

/**
 * The system calls behind the page heap. Nothing here throws on a refusal: the caller decides whether it can do
 * without.
 */
final class SystemMemory {
    private static final int PROT_NONE = 0;
    private static final int PROT_READ_WRITE = 3;
    private static final int MADV_DONTNEED = 4;
    private static final int MADV_FREE_ON_MAC = 5;
    private static final int MADV_HUGEPAGE = 14;
    private static final int MADV_NOHUGEPAGE = 15;
    private static final int MADV_POPULATE_WRITE = 23;
    private static final int MADV_COLLAPSE = 25;
    private static final MemorySegment MADVISE = NativeCall.function("madvise");

    /** MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE. */
    private static final int MAP_FLAGS = Platform.IS_MAC ? 0x1042 : 0x4022;

    static {
        String os = System.getProperty("os.name");
        if (!Platform.IS_MAC && !os.equals("Linux")) {
            throw new UnsupportedOperationException("operating system '" + os + "' (expected: Linux or macOS)");
        }
    }

    /** 4 KiB on x86-64, and up to 64 KiB on ARM. Memory can be released only in whole pages. */
    static final int PAGE_BYTES = (int) call("getpagesize", 0, 0, 0, 0, 0);

    private SystemMemory() {}

    /** Address space of this many bytes, readable and writable or not yet; 0 when the system refuses. */
    static long reserve(long bytes, boolean accessible) {
        long address = call("mmap", 0, bytes, accessible ? PROT_READ_WRITE : PROT_NONE, MAP_FLAGS, -1);
        return address == -1 ? 0 : address;
    }

    /** Makes a part of an inaccessible reservation readable and writable; false when the system refuses the memory. */
    static boolean makeAccessible(long address, long bytes) {
        return (int) call("mprotect", address, bytes, PROT_READ_WRITE, 0, 0) == 0;
    }

    /** Gives the physical memory of the range back. The range stays readable; its content is lost. */
    static boolean release(long address, long bytes) {
        return advise(address, bytes, Platform.IS_MAC ? MADV_FREE_ON_MAC : MADV_DONTNEED);
    }

    /** Lets the range be backed by 2 MiB pages. */
    static boolean allowHugePages(long address, long bytes) {
        return Platform.HAS_LINUX_CALLS && advise(address, bytes, MADV_HUGEPAGE);
    }

    /** Keeps the range on 4 KiB pages, so that the kernel's own daemon does not bring back what was released. */
    static boolean forbidHugePages(long address, long bytes) {
        return Platform.HAS_LINUX_CALLS && advise(address, bytes, MADV_NOHUGEPAGE);
    }

    /** Backs the whole range with memory now, so that no later access waits for it; overwrites nothing. */
    static boolean populate(long address, long bytes) {
        return Platform.HAS_LINUX_CALLS && advise(address, bytes, MADV_POPULATE_WRITE);
    }

    /** Replaces the 4 KiB pages behind an aligned 2 MiB range by one huge page, content kept. */
    static boolean collapse(long address, long bytes) {
        return Platform.HAS_LINUX_CALLS && advise(address, bytes, MADV_COLLAPSE);
    }

    private static boolean advise(long address, long bytes, int advice) {
        return (int) NativeCall.callWithoutErrno(MADVISE, address, bytes, advice, 0, 0) == 0;
    }

    private static long call(String function, long a, long b, long c, long d, long e) {
        return NativeCall.callWithoutErrno(NativeCall.function(function), a, b, c, d, e);
    }
}
