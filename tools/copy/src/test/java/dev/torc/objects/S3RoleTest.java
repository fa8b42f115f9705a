package dev.torc.objects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The SDK reads a pod's role from variables, so the writer is a process of its own. */
@Large
class S3RoleTest {
    private static final int PART = 16 << 20;

    /** Writes one object in a single request, and one in two parts. */
    static final class Writer {
        private Writer() {}

        public static void main(String[] arguments) throws IOException {
            try (ObjectStore store = ObjectStore.open("s3://locked/shop")) {
                store.write("small", out -> out.write(new byte[] {1, 2, 3}));
                store.write("large", out -> out.write(new byte[PART + 7]));
            }
        }
    }

    @Test
    void aServiceAccountsRoleWritesToABucketWithObjectLock(@TempDir Path home) throws Exception {
        Path log = home.resolve("log");
        ProcessBuilder builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Duser.home=" + home,
                        "-Djdk.net.hosts.file=" + Files.createFile(home.resolve("hosts")), // no name has an address
                        "-cp",
                        System.getProperty("java.class.path"),
                        Writer.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        try (MockAws aws = new MockAws()) {
            Path token = Files.writeString(home.resolve("token"), MockAws.TOKEN);
            Map<String, String> variables = builder.environment();
            variables.clear();
            variables.put("AWS_EC2_METADATA_DISABLED", "true");
            variables.put("AWS_ENDPOINT_URL_STS", aws.endpoint());
            variables.put("AWS_ENDPOINT_URL_S3", aws.endpoint());
            variables.put("AWS_REGION", "eu-west-1");
            variables.put("AWS_ROLE_ARN", MockAws.ROLE);
            variables.put("AWS_WEB_IDENTITY_TOKEN_FILE", token.toString());
            Process writer = builder.start();
            try {
                assertThat(writer.waitFor(5, TimeUnit.MINUTES)).isTrue();
            } finally {
                writer.destroyForcibly();
            }

            assertThat(writer.exitValue()).as(Files.readString(log)).isZero();
            assertThat(aws.uploads)
                    .containsExactly("/locked/shop/small 3", "/locked/shop/large " + PART, "/locked/shop/large 7");
        }
    }
}
