package dev.torc.console.http;

import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Refuses requests that a page of another site may have sent through the browser of somebody who can reach this port.
 *
 * <ul>
 *   <li>The {@code Host} has to be an address, {@code localhost} or a name that the operator gave. Otherwise a site
 *       could point its own name at this address and read the replies (DNS rebinding).
 *   <li>An {@code Origin} has to be that host, or a name that the operator gave, since a proxy may replace the
 *       {@code Host}. Browsers send it with all requests that change something.
 *   <li>Browsers say by {@code Sec-Fetch-Site} that a request comes from another site. Only links may.
 *   <li>POST needs a content type that no HTML form can send.
 * </ul>
 */
public final class Guard {
    private static final Pattern ADDRESS = Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}|\\[[0-9a-fA-F:.%]+]");
    private static final Pattern PORT = Pattern.compile(":[0-9]{1,5}$");
    private static final Pattern ORIGIN = Pattern.compile("https?://(.+?)(:[0-9]{1,5})?");

    private final Set<String> names;

    /** @param names of this server, in lower case, besides addresses and localhost */
    public Guard(Set<String> names) {
        this.names = Set.copyOf(names);
    }

    /** @throws Problem if the request is refused */
    public void check(Exchange exchange) throws Problem {
        String host = exchange.header("Host");
        if (host == null || !isOurs(host)) {
            throw new Problem(
                    Problem.FORBIDDEN,
                    "the console does not accept the host name '" + host
                            + "' (expected: an IP address, localhost, or a name" + " given by --host)");
        }
        String origin = exchange.header("Origin");
        String site = exchange.header("Sec-Fetch-Site");
        boolean isOther = site != null && !site.equals("same-origin") && !site.equals("none");
        if (origin != null && !isFrom(origin, host) || isOther && !isLink(exchange)) {
            throw new Problem(Problem.FORBIDDEN, "requests from other sites are refused");
        }
        if (exchange.method().equals("POST") && !exchange.isJson()) {
            throw new Problem(
                    Problem.WRONG_CONTENT_TYPE, "POST needs the header 'Content-Type: application/json' (curl --json)");
        }
    }

    private boolean isOurs(String host) {
        String name = withoutPort(host);
        return isAddress(name) || names.contains(name);
    }

    private static String withoutPort(String host) {
        return PORT.matcher(host).replaceFirst("").toLowerCase(Locale.ROOT);
    }

    private static boolean isAddress(String name) {
        return name.equals("localhost") || ADDRESS.matcher(name).matches();
    }

    private boolean isFrom(String origin, String host) {
        Matcher parts = ORIGIN.matcher(origin.toLowerCase(Locale.ROOT));
        if (!parts.matches()) {
            return false;
        }
        String name = parts.group(1);
        boolean isReplaced = isAddress(withoutPort(host));
        return (name + Objects.toString(parts.group(2), "")).equalsIgnoreCase(host)
                || isReplaced && names.contains(name) && !isAddress(name);
    }

    /** Whether somebody followed a link to the page itself, which shows nothing to the other site. */
    private static boolean isLink(Exchange exchange) {
        @Nullable String mode = exchange.header("Sec-Fetch-Mode");
        return "navigate".equals(mode)
                && exchange.method().equals("GET")
                && !exchange.part(0).equals("v1");
    }
}
