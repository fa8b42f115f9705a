package dev.torc.peers;

import java.util.Properties;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * Sets the system properties that tests rely on. JUnit loads this listener as a service before any test class, so it
 * also applies in an IDE, which may pass none of the build's flags.
 */
public final class TestDefaults implements LauncherSessionListener {
    @Override
    public void launcherSessionOpened(LauncherSession session) {
        Properties properties = System.getProperties();
        properties.putIfAbsent("junit.jupiter.extensions.autodetection.enabled", "true");
        properties.putIfAbsent("junit.jupiter.extensions.autodetection.include", "dev.torc.*");
        if (System.getenv("TORC_CHECKED") == null) {
            properties.putIfAbsent("torc.checked", "true");
        }
        if (System.getenv("JAZZER_FUZZ") == null) {
            // Instrumenting all classes takes seconds, and only the search for new inputs needs it.
            properties.putIfAbsent("jazzer.hooks", "false");
        }
    }
}
