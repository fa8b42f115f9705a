package dev.torc.testing;

import java.util.ArrayDeque;
import java.util.Deque;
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

    /** What {@code @BeforeAll} configured for the current class. Null until its first test. */
    private @Nullable Setup setup;

    /** The setups of the classes around a {@code @Nested} class, innermost first. */
    private final Deque<Setup> enclosing = new ArrayDeque<>();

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
        if (server == null) {
            server = TestServer.start(settings);
        } else {
            enclosing.push(reset());
        }
        setup = null;
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        reset();
    }

    private synchronized Setup reset() {
        if (setup == null) {
            setup = server().recordSetup();
        }
        server().reset(setup);
        return setup;
    }

    @Override
    public synchronized void afterAll(ExtensionContext context) {
        setup = enclosing.poll();
        if (setup == null && server != null) {
            server.close();
            server = null;
        }
    }
}
