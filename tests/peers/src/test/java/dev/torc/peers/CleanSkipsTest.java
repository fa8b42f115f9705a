package dev.torc.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.platform.engine.TestExecutionResult.Status.ABORTED;
import static org.junit.platform.engine.TestExecutionResult.Status.FAILED;
import static org.junit.platform.engine.TestExecutionResult.Status.SUCCESSFUL;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder.request;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs small test classes with the settings of the build, so the extension must also be found. */
@SuppressWarnings("NullAway.Init")
class CleanSkipsTest {
    @ParameterizedTest
    @ValueSource(classes = {ServerForAll.class, ServerForEach.class, OtherThread.class, StaticInitialiser.class})
    void aMissingProgramSkipsWithItsReason(Class<?> sample) {
        TestExecutionResult result = run(sample);

        assertThat(result.getStatus()).isEqualTo(ABORTED);
        assertThat(result.getThrowable().orElseThrow()).hasMessage("no server");
    }

    @ParameterizedTest
    @ValueSource(classes = {NullWithoutSkip.class, OtherFaultAfterSkip.class})
    void otherFaultsOfATearDownStillFail(Class<?> sample) {
        assertThat(run(sample).getStatus()).isEqualTo(FAILED);
    }

    /** Returns the one result of a class that is no success. */
    private static TestExecutionResult run(Class<?> sample) {
        List<TestExecutionResult> results = new ArrayList<>();
        TestExecutionListener listener = new TestExecutionListener() {
            @Override
            public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                results.add(result);
            }
        };
        LauncherFactory.create()
                .execute(request().selectors(selectClass(sample)).build(), listener);
        results.removeIf(result -> result.getStatus() == SUCCESSFUL);
        assertThat(results).hasSize(1);
        return results.getFirst();
    }

    private static AutoCloseable missingServer() {
        return abort("no server");
    }

    abstract static class Sample {
        @Test
        void test() {}
    }

    static class ServerForAll extends Sample {
        private static AutoCloseable server;

        @BeforeAll
        static void start() {
            server = missingServer();
        }

        @AfterAll
        static void stop() throws Exception {
            server.close();
        }
    }

    static class NullWithoutSkip extends Sample {
        AutoCloseable server;

        @AfterEach
        void stop() throws Exception {
            server.close();
        }
    }

    static class ServerForEach extends NullWithoutSkip {
        @BeforeEach
        void start() {
            server = missingServer();
        }
    }

    static class OtherFaultAfterSkip extends ServerForEach {
        @AfterEach
        void check() {
            throw new IllegalStateException("a leak");
        }
    }

    static class OtherThread {
        @Test
        void test() throws Exception {
            CompletableFuture.supplyAsync(CleanSkipsTest::missingServer).get().close();
        }
    }

    static class StaticInitialiser {
        private static final class Shared {
            static final AutoCloseable SERVER = missingServer();
        }

        @Test
        void test() throws Exception {
            Shared.SERVER.close();
        }
    }
}
