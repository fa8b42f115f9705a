package dev.torc.testing;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Starts a server before the first test of a class and its {@code @Nested} classes, empties it before each test, and
 * stops it after the last one. If a test stops or reconfigures the server, the next gets a new one on the same port.
 *
 * <pre>
 * &#64;RegisterExtension
 * static final TorcExtension TORC = new TorcExtension();
 *
 * &#64;Test
 * void remembersUsers() {
 *     try (Jedis jedis = new Jedis(URI.create(TORC.uri()))) …
 * </pre>
 */
public final class TorcExtension implements BeforeAllCallback, BeforeEachCallback, AfterAllCallback {
    private final String[] settings;
    private @Nullable TestServer server;

    /** How many classes are being tested: JUnit announces each {@code @Nested} class too. */
    private int classes;

    /** @param settings as on the command line of {@code torc server}: {@code "--maxmemory", "10mb"} */
    public TorcExtension(String... settings) {
        this.settings = settings.clone();
    }

    /** {@code redis://127.0.0.1:PORT} */
    public String uri() {
        return server().uri();
    }

    /** The server, to stop it and start it again in a test. */
    public TestServer server() {
        if (server == null) {
            throw new IllegalStateException(
                    "The server starts before the first test. Is the extension's field static?");
        }
        return server;
    }

    @Override
    public synchronized void beforeAll(ExtensionContext context) {
        if (classes == 0) {
            server = TestServer.start(settings);
        }
        classes++;
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        server().reset();
    }

    @Override
    public synchronized void afterAll(ExtensionContext context) {
        classes--;
        if (classes == 0 && server != null) {
            server.close();
            server = null;
        }
    }
}
