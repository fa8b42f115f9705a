package dev.torc.acceptance.differential;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Commands on one stream with two groups. Their ids lie close together, so most commands find what they name. All ids
 * lie in the far future, so {@code *} gives the same ones on each server, and no idempotent id expires.
 */
final class StreamSequences {
    static final String MS = "9000000000000";

    /** Longer than a test takes, and shorter than the time since 1970. */
    static final long LONG_IDLE_MS = 1_000_000_000;

    private final Random random;
    private final boolean usesExtras;
    private int added;

    /** A third of the sequences use nothing that needs a claim queue or producers. */
    StreamSequences(long seed) {
        this.random = new Random(seed);
        this.usesExtras = seed % 3 != 0;
    }

    List<String> commands(int length) {
        List<String> commands = new ArrayList<>(List.of("XADD s " + MS + "-0 f v"));
        commands.addAll(newGroup("g"));
        while (commands.size() < length) {
            if (random.nextInt(25) == 0) {
                commands.addAll(newGroup(group()));
            }
            commands.add(usesExtras && random.nextInt(3) == 0 ? extra() : plain());
            commands.add(random.nextInt(3) == 0 ? "XINFO STREAM s FULL COUNT 0" : question());
        }
        return commands;
    }

    /** The claim queue begins at once: only then does it know the order of deliveries within one millisecond. */
    private List<String> newGroup(String name) {
        String create = "XGROUP CREATE s " + name + " " + start();
        return usesExtras ? List.of(create, "XNACK s " + name + " FAIL IDS 1 1") : List.of(create);
    }

    private String plain() {
        return switch (random.nextInt(30)) {
            case 0, 1, 2, 3, 4, 5, 6, 7 -> add("");
            case 8, 9, 10, 11, 12 -> read("");
            case 13 -> "XREADGROUP GROUP " + group() + " " + consumer() + " STREAMS s " + oneOf("0", id(), "s > 0");
            case 14, 15, 16 -> "XACK s " + group() + " " + id() + " " + id();
            case 17 -> "XDEL s " + id();
            case 18, 19 -> "XDELEX s" + references() + ids();
            case 20, 21 -> "XACKDEL s " + group() + references() + ids();
            case 22, 23 -> "XTRIM s" + trimming();
            case 24, 25 ->
                "XCLAIM s " + group() + " " + consumer() + " " + minIdle() + " " + id() + " " + id()
                        + oneOf(
                                "",
                                "",
                                " FORCE",
                                " JUSTID",
                                " TIME " + random.nextInt(3),
                                " RETRYCOUNT 0",
                                " LASTID " + id());
            case 26 ->
                "XAUTOCLAIM s " + group() + " " + consumer() + " " + minIdle() + " " + id()
                        + oneOf("", " COUNT 2", " JUSTID");
            case 27 -> "XGROUP SETID s " + group() + " " + start();
            case 28 -> oneOf("XGROUP DELCONSUMER s ", "XGROUP CREATECONSUMER s ") + group() + " " + consumer();
            default -> oneOf("XGROUP DESTROY s h", "XSETID s " + id(), "XREAD STREAMS s +");
        };
    }

    private String extra() {
        return switch (random.nextInt(13)) {
            case 0, 1, 2, 3 ->
                "XNACK s " + group() + oneOf(" SILENT", " FAIL", " FATAL") + ids()
                        + oneOf("", "", " FORCE", " RETRYCOUNT 3");
            case 4, 5, 6 -> read(" CLAIM " + minIdle());
            case 7, 8 -> add(" IDMP " + producer() + " " + message());
            case 9, 10 -> add(" IDMPAUTO " + producer());
            case 11 -> "XIDMPRECORD s " + producer() + " " + message() + " " + id();
            default -> "XCFGSET s" + oneOf(" IDMP-MAXSIZE 1", " IDMP-MAXSIZE 3", " IDMP-DURATION 500");
        };
    }

    private String question() {
        return oneOf(
                "XINFO GROUPS s",
                "XINFO GROUPS s",
                "XINFO CONSUMERS s " + group(),
                "XPENDING s " + group(),
                "XPENDING s " + group() + " IDLE " + minIdle() + " - + 99" + oneOf("", " " + consumer()));
    }

    private String add(String idempotency) {
        added++;
        return "XADD s" + idempotency + (random.nextInt(6) == 0 ? trimming() : "") + " * f " + random.nextInt(4);
    }

    private String read(String claim) {
        return "XREADGROUP GROUP " + group() + " " + consumer() + claim + oneOf("", " COUNT 1", " COUNT 3")
                + oneOf("", "", "", " NOACK") + " STREAMS s >";
    }

    private String trimming() {
        String threshold = random.nextBoolean() ? "MAXLEN " + random.nextInt(8) : "MINID " + id();
        return " " + threshold + references();
    }

    private String start() {
        return oneOf("0", "0", "$", id()) + oneOf("", "", " ENTRIESREAD " + random.nextInt(added + 3));
    }

    private String references() {
        return oneOf("", " KEEPREF", " DELREF", " ACKED", " ACKED");
    }

    private String ids() {
        return oneOf(" IDS 1 " + id(), " IDS 3 " + id() + " " + id() + " " + id());
    }

    private String id() {
        return MS + "-" + Math.max(0, added + 1 - random.nextInt(9));
    }

    private String minIdle() {
        return oneOf("0", Long.toString(LONG_IDLE_MS));
    }

    private String group() {
        return oneOf("g", "g", "h");
    }

    private String consumer() {
        return oneOf("ann", "bob", "cy");
    }

    private String producer() {
        return oneOf("p", "q");
    }

    private String message() {
        return "m" + random.nextInt(5);
    }

    private String oneOf(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
