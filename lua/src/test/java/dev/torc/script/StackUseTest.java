package dev.torc.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The stack that is counted for a call covers what it takes while the JVM interprets it, which is the most. */
@Large
final class StackUseTest {
    /** Room for the JVM's guard pages, and for the calls below the script. */
    private static final int SPARE_BYTES = 128 << 10;

    private static final List<String> NESTINGS =
            List.of("g(X, 1)", "g(1, 2, 3, X, 5)", "t:m(X, 1)", "{X, 1}", "t[X]", "1 + X", "X < 1", "X == t", "(X)(1)");

    @Test
    void nestedExpressionsEndBeforeJavasStackIsFull() throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process process = new ProcessBuilder(
                        java, "-Xint", "-cp", System.getProperty("java.class.path"), StackUseTest.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();

        String replies = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).isZero();
        assertThat(replies.lines()).hasSameSizeAs(NESTINGS).containsOnly("-ERR user_script:1: stack overflow @1");
    }

    public static void main(String[] args) throws InterruptedException {
        for (String nesting : NESTINGS) {
            String expression = "f()";
            for (int i = 0; i < 20; i++) {
                expression = nesting.replace("X", expression);
            }
            String script = "local t, g = {m = type}, type local function f() local x = " + expression + " end f()";
            Thread.ofPlatform()
                    .stackSize(Sandbox.STACK_BYTES + SPARE_BYTES)
                    .start(() -> System.out.println(new Sandbox().run(script)))
                    .join();
        }
    }
}
