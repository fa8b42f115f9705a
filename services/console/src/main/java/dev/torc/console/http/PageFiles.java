package dev.torc.console.http;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/** The page's own files, from this module's resources. Browsers ask each time whether a file has changed. */
public final class PageFiles {
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]*(/[a-z][a-z0-9-]*)?\\.(html|css|js|svg)");
    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "svg", "image/svg+xml");

    /** Scripts and styles come from this server alone, and no other site may show the page in a frame. */
    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
            + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private PageFiles() {}

    /**
     * Sends a file.
     *
     * @param path below the page's folder; empty for the page itself
     */
    public static void send(Exchange exchange, String path) throws IOException {
        String name = path.isEmpty() ? "index.html" : path;
        byte[] file = NAME.matcher(name).matches() ? file(name) : null;
        if (file == null) {
            throw new Problem(Problem.NOT_FOUND, "there is no page /" + path);
        }
        if (!exchange.method().equals("GET") && !exchange.method().equals("HEAD")) {
            throw new Problem(Problem.METHOD_NOT_ALLOWED, "only GET");
        }
        exchange.replyHeader("Content-Security-Policy", POLICY);
        exchange.replyHeader("Cache-Control", "no-cache");
        CRC32 sum = new CRC32();
        sum.update(file);
        String tag = '"' + Long.toHexString(sum.getValue()) + '"';
        exchange.replyHeader("ETag", tag);
        String type = TYPES.getOrDefault(name.substring(name.lastIndexOf('.') + 1), "application/octet-stream");
        boolean isKnown = tag.equals(exchange.header("If-None-Match"));
        exchange.reply(isKnown ? 304 : 200, type, isKnown ? new byte[0] : file);
    }

    private static byte @Nullable [] file(String name) throws IOException {
        try (InputStream in = PageFiles.class.getResourceAsStream("/dev/torc/console/page/" + name)) {
            return in == null ? null : in.readAllBytes();
        }
    }
}
