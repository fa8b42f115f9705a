package dev.torc.protocol.client;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An error such as {@code MOVED 3999 127.0.0.1:6381}, which names the node to send a command to.
 *
 * @param isAsk whether it is ASK, which holds for one command, after ASKING
 * @param host empty if the node does not know it
 */
public record Redirect(boolean isAsk, int slot, String host, int port) {
    private static final Pattern FORM = Pattern.compile("(MOVED|ASK) ([0-9]{1,5}) \\[?(\\S*?)]?:([0-9]{1,5})");
    private static final int SLOTS = 16_384;
    private static final int PORT_MAX = 65_535;

    /** Parses an error's text, which has no leading minus sign. Returns null unless it is a valid redirect. */
    public static @Nullable Redirect parse(String error) {
        Matcher parts = FORM.matcher(error);
        if (!parts.matches()) {
            return null;
        }
        int slot = Integer.parseInt(parts.group(2));
        String host = parts.group(3).equals("?") ? "" : parts.group(3);
        int port = Integer.parseInt(parts.group(4));
        return slot < SLOTS && port > 0 && port <= PORT_MAX
                ? new Redirect(parts.group(1).equals("ASK"), slot, host, port)
                : null;
    }

    /** Returns the host to connect to, given the host that has sent the redirect. */
    public String hostOr(String sender) {
        return host.isEmpty() ? sender : host;
    }
}
