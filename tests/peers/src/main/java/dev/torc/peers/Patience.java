package dev.torc.peers;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Lets tests wait a minute for a condition unless they say otherwise, so that a busy machine fails none of them. JUnit
 * finds this extension by itself.
 */
public final class Patience implements BeforeAllCallback {
    /** How long a process or a cluster may take to start, stop or heal. {@code -Dtorc.patience} sets the seconds. */
    public static final Duration FOR_PROCESSES = Duration.ofSeconds(Integer.getInteger("torc.patience", 120));

    @Override
    public void beforeAll(ExtensionContext context) {
        Awaitility.setDefaultTimeout(Duration.ofMinutes(1));
    }
}
