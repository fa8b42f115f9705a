package dev.torc.acceptance.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The jars that the relay needs to log in at Kafka. */
@Large
@Timeout(300)
class RelayJarsTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path folder;

    private static Launcher.Result run(Path plugins, String command) throws Exception {
        ProcessBuilder builder = Launcher.prepare(List.of(command, "--help")).redirectErrorStream(true);
        builder.environment().put("TORC_PLUGINS", plugins.toString());
        builder.environment().put("TORC_JAVA_OPTS", "-XshowSettings:properties");
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Launcher.Result(process.waitFor(), output);
    }

    @Test
    void onlyTheRelayGetsTheUsersJars() throws Exception {
        new JarOutputStream(Files.newOutputStream(folder.resolve("our login.jar")), new Manifest()).close();

        assertThat(run(folder, "relay").output()).contains("our login.jar");
        assertThat(run(folder, "server").output()).doesNotContain("our login.jar", "jackson");
    }

    @Test
    void aMissingFolderOfJarsIsAnError() throws Exception {
        Launcher.Result result = run(folder.resolve("missing"), "relay");

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.output()).contains("TORC_PLUGINS");
    }

    /** Kafka's client gets and reads its token before it connects to a broker. */
    @Test
    void theRelayGetsATokenForOauthbearer() throws Exception {
        HttpServer tokens = startTokenServer();
        String url = "http://127.0.0.1:" + tokens.getAddress().getPort() + "/token";
        Path config = Files.writeString(folder.resolve("kafka.properties"), """
                security.protocol=SASL_PLAINTEXT
                sasl.mechanism=OAUTHBEARER
                sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required;
                sasl.login.callback.handler.class=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler
                sasl.oauthbearer.client.credentials.client.id=torc
                sasl.oauthbearer.client.credentials.client.secret=made-up
                sasl.oauthbearer.token.endpoint.url=""" + url);
        String port = Integer.toString(FreePort.find());
        Process server = Launcher.prepare(List.of(
                        "server",
                        "--bind",
                        "127.0.0.1",
                        "--port",
                        port,
                        "--save",
                        "",
                        "--regions",
                        "eu=1",
                        "--region",
                        "eu"))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        try (ServerSocket broker = new ServerSocket(0, 1, LOOPBACK);
                BufferedReader log = server.inputReader(UTF_8)) {
            assertThat(log.lines().anyMatch(line -> line.contains("Ready"))).isTrue();
            ProcessBuilder builder = Launcher.prepare(List.of(
                            "relay",
                            "--region=eu",
                            "--server=127.0.0.1:" + port,
                            "--kafka=127.0.0.1:" + broker.getLocalPort(),
                            "--kafka-config=" + config))
                    .redirectErrorStream(true)
                    .redirectOutput(folder.resolve("relay.log").toFile());
            builder.environment().put("TORC_JAVA_OPTS", "-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=" + url);
            Process relay = builder.start();
            try {
                assertThat(isConnected(broker, relay))
                        .as(Files.readString(folder.resolve("relay.log")))
                        .isTrue();
            } finally {
                relay.destroyForcibly().waitFor();
            }
        } finally {
            server.destroyForcibly().waitFor();
            tokens.stop(0);
        }
    }

    /** Waits until a process connects or ends. */
    private static boolean isConnected(ServerSocket broker, Process client) throws IOException {
        broker.setSoTimeout(100);
        while (client.isAlive()) {
            try {
                broker.accept().close();
                return true;
            } catch (SocketTimeoutException e) {
                continue;
            }
        }
        return false;
    }

    private static HttpServer startTokenServer() throws IOException {
        String token = base64("{\"alg\":\"RS256\"}") + "." + base64("{\"sub\":\"torc\",\"exp\":9999999999}") + ".c2ln";
        byte[] reply = ("{\"access_token\":\"" + token + "\"}").getBytes(UTF_8);
        HttpServer server = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 1);
        server.createContext("/token", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, reply.length);
                exchange.getResponseBody().write(reply);
            }
        });
        server.start();
        return server;
    }

    private static String base64(String json) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(json.getBytes(UTF_8));
    }
}
