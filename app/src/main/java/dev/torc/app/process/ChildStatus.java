package dev.torc.app.process;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a child process reports to its parent, as one line among its output. Each report is complete, so the parent
 * keeps only the latest.
 *
 * @param reloads how many of the parent's reload requests it has carried out
 * @param rejection why it has rejected the files in the last reload, or an empty text
 * @param hasProxy whether its proxy accepts connections
 * @param evictedClients how many clients its proxy has disconnected for lack of memory
 * @param problems what an operator must fix
 */
public record ChildStatus(
        long reloads, String rejection, boolean hasProxy, long evictedClients, List<String> problems) {
    /** Stands for a process that has not reported yet. */
    public static final ChildStatus NONE = new ChildStatus(0, "", false, 0, List.of());

    /** Log lines cannot be mistaken for reports, because they have no tabs. */
    private static final String MARK = "torc-status";

    private static final int FIXED_FIELDS = 5;

    String encode() {
        return Stream.concat(Stream.of(MARK, reloads, rejection, hasProxy, evictedClients), problems.stream())
                .map(field -> field.toString().replaceAll("\\s", " "))
                .collect(Collectors.joining("\t"));
    }

    /** Returns null for any other line of output. */
    static @Nullable ChildStatus decode(String line) {
        List<String> fields = List.of(line.split("\t", -1));
        return fields.size() < FIXED_FIELDS || !fields.getFirst().equals(MARK)
                ? null
                : new ChildStatus(
                        Long.parseLong(fields.get(1)),
                        fields.get(2),
                        Boolean.parseBoolean(fields.get(3)),
                        Long.parseLong(fields.get(4)),
                        fields.subList(FIXED_FIELDS, fields.size()));
    }
}
