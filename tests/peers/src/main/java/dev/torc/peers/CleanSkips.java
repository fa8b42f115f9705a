package dev.torc.peers;

import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/**
 * Keeps a skipped test from failing afterwards. JUnit finds this extension by itself.
 *
 * <ul>
 *   <li>JUnit tears a skipped test down although its set-up has not ended. The tear-down then ends quietly at the first
 *       field that was never set. So close things in the order of their start, or mark them with {@code @AutoClose}.
 *   <li>A skip in another thread or in a static initialiser arrives inside another exception. It still counts as a
 *       skip.
 * </ul>
 */
public final class CleanSkips implements TestExecutionExceptionHandler, LifecycleMethodExecutionExceptionHandler {
    /** Causes may form a circle. */
    private static final int MOST_CAUSES = 20;

    /** Returns the skip among an exception's causes, or the exception itself. */
    private static Throwable unwrap(Throwable thrown) {
        return Stream.iterate(thrown, cause -> cause != null, Throwable::getCause)
                .limit(MOST_CAUSES)
                .filter(TestAbortedException.class::isInstance)
                .findFirst()
                .orElse(thrown);
    }

    @Override
    public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        throw unwrap(thrown);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        throw unwrap(thrown);
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        throw unwrap(thrown);
    }

    @Override
    public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        throwUnlessNeverStarted(context, thrown);
    }

    @Override
    public void handleAfterAllMethodExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        throwUnlessNeverStarted(context, thrown);
    }

    private static void throwUnlessNeverStarted(ExtensionContext context, Throwable thrown) throws Throwable {
        boolean isSkipped = context.getExecutionException().orElse(null) instanceof TestAbortedException;
        if (!isSkipped || !(thrown instanceof NullPointerException)) {
            throw thrown;
        }
    }
}
