package dev.torc.commands.feature.server;

import dev.torc.commands.feature.server.info.MemoryFigures;
import java.util.StringJoiner;

/** MEMORY DOCTOR: explains unusual memory use and gives advice. */
final class MemoryReport {
    private static final long MB = 1 << 20;

    /** With less data than this, ratios mean nothing. */
    private static final long LITTLE = 5 * MB;

    private static final long WORTH_TELLING = 10 * MB;
    private static final long CLIENT_BUFFERS_BIG = 200 << 10;

    private MemoryReport() {}

    static String write(MemoryFigures memory, int clients) {
        if (memory.used() < LITTLE) {
            return "There is too little data to judge: " + memory.used() / 1024 + " KB.\n";
        }
        StringJoiner out = new StringJoiner("\n- ", "- ", "\n").setEmptyValue("Nothing stands out.\n");
        if (memory.peak() > memory.used() * 3 / 2) {
            out.add("Data takes " + mb(memory.used()) + " and took " + mb(memory.peak())
                    + " at its peak. Empty pages are returned to the system automatically, or immediately with"
                    + " MEMORY PURGE.");
        }
        if (isMuchMore(memory.held(), memory.used())) {
            out.add("There are gaps of " + mb(memory.held() - memory.used()) + " between values. That is usual after "
                    + "many deletions. Compaction closes the gaps in the background.");
        }
        if (isMuchMore(memory.resident(), memory.held())) {
            out.add(mb(memory.resident() - memory.held())
                    + " are network buffers and free pages. MEMORY PURGE gives the "
                    + "free pages back to the system.");
        }
        if (isMuchMore(memory.process(), memory.resident())) {
            out.add(mb(memory.process() - memory.resident()) + " belong to the Java runtime: its heap and compiled "
                    + "code. This part does not grow with the data.");
        }
        if (clients > 0 && memory.network() / clients > CLIENT_BUFFERS_BIG) {
            out.add("Clients' buffers take " + memory.network() / clients / 1024
                    + " KB each on average. Check tot-mem in CLIENT LIST for clients with deep pipelines or"
                    + " slow reads. maxmemory-clients limits the total.");
        }
        return out.toString();
    }

    private static String mb(long bytes) {
        return bytes / MB + " MB";
    }

    private static boolean isMuchMore(long larger, long smaller) {
        return larger > smaller * 1.1 && larger - smaller > WORTH_TELLING;
    }
}
