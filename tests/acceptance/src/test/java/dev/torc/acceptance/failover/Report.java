package dev.torc.acceptance.failover;

import dev.torc.acceptance.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** docs/reliability/REPORT.md, whose sections different tests measure. */
public final class Report {
    private static final Path FILE = Project.ROOT.resolve("docs/reliability/REPORT.md");
    private static final String HEADING = "\n## ";

    private Report() {}

    /** Replaces the section of this title, or adds it. */
    public static void write(String title, String text) throws IOException {
        Files.writeString(FILE, replace(Files.readString(FILE), title, text));
    }

    static String replace(String report, String title, String text) {
        String heading = HEADING + title + "\n";
        String section = heading + "\n" + text.strip() + "\n";
        int from = report.indexOf(heading);
        if (from < 0) {
            return report.stripTrailing() + "\n" + section;
        }
        int next = report.indexOf(HEADING, from + 1);
        return report.substring(0, from) + section + (next < 0 ? "" : report.substring(next));
    }
}
