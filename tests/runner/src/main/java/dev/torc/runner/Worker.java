package dev.torc.runner;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.io.Serializable;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.HashSet;
import java.util.Set;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * The main class of a {@link TestJvm}. It talks to the runner over a Unix socket, because tests and their child
 * processes use the standard streams.
 */
final class Worker {
    /** Asks for the tests of a class whose names match a regular expression, and whose tags match a tag expression. */
    record Request(String className, String methods, String tags) implements Serializable {}

    private static final boolean IS_BRIEF = Boolean.getBoolean("torc.brief");
    private static final TestTag NIGHTLY = TestTag.create("nightly");

    private Worker() {}

    static void main(String[] arguments) throws IOException {
        // Tests may leave threads behind, so returning from main would not stop the JVM.
        Thread.currentThread().setUncaughtExceptionHandler((_, thrown) -> {
            thrown.printStackTrace();
            abandon();
        });
        ProcessHandle.current().parent().ifPresent(runner -> runner.onExit().thenRun(Worker::abandon));
        try (SocketChannel runner = SocketChannel.open(UnixDomainSocketAddress.of(arguments[0]));
                LauncherSession session = LauncherFactory.openSession()) {
            while (Messages.receive(runner) instanceof Request request) {
                Messages.send(runner, run(session.getLauncher(), request));
            }
        }
        System.exit(0);
    }

    private static Outcome run(Launcher launcher, Request request) {
        PostDiscoveryFilter byName =
                test -> FilterResult.includedIf(!(test.getSource().orElse(null) instanceof MethodSource method)
                        || method.getMethodName().matches(request.methods()));
        Set<UniqueId> nightly = new HashSet<>();
        PostDiscoveryFilter byEffort = test -> {
            boolean isLeftOut = IS_BRIEF && test.getTags().contains(NIGHTLY);
            if (isLeftOut && test.getSource().orElse(null) instanceof MethodSource) {
                nightly.add(test.getUniqueId());
            }
            return FilterResult.includedIf(!isLeftOut);
        };
        OutcomeListener listener = new OutcomeListener();
        launcher.execute(
                LauncherDiscoveryRequestBuilder.request()
                        .selectors(selectClass(request.className()))
                        .filters(byName, TagFilter.includeTags(request.tags()), byEffort)
                        .build(),
                listener);
        Thread.interrupted(); // A pending interrupt would close the socket.
        return listener.outcome(nightly.size());
    }

    private static void abandon() {
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        Runtime.getRuntime().halt(1);
    }
}
