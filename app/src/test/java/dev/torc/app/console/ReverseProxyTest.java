package dev.torc.app.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.app.Main;
import dev.torc.nodes.LocalServers;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.Programs;
import dev.torc.topology.Node;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The console behind Debian's nginx, both started as docs/console.md shows. Only ports and paths are replaced. */
@Large
@SuppressWarnings("NullAway.Init")
class ReverseProxyTest {
    private static final Path NGINX = Path.of("/usr/sbin/nginx");
    private static final String HOST = "cache.example.com";
    private static final String LOGIN = "{\"password\": \"secret\"}";

    private enum Proxy {
        DOCUMENTED,
        /** Sends nginx's default Host, and nothing else that shows a proxy. */
        WITHOUT_HEADERS
    }

    @TempDir
    private static Path directory;

    private static final List<Process> PROCESSES = new ArrayList<>();
    private static final Map<Proxy, Integer> PORTS = new HashMap<>();
    private static LocalServers servers;
    private static Node node;

    @BeforeAll
    static void start() throws Exception {
        Programs.require(NGINX, "nginx-light");
        Programs.require("openssl", "openssl");
        Programs.require("curl", "curl");
        servers = new LocalServers(directory);
        node = servers.start();
        int port = FreePort.find();
        List<String> console = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
        console.addAll(words(documented("sh")
                .replaceFirst("^torc ", "")
                .replace("8080", Integer.toString(port))
                .replace("localhost:7000", "127.0.0.1:" + node.port())));
        start("console", console, port);
        startNginx(port);
    }

    private static String documented(String language) throws IOException {
        String page = Files.readString(Path.of("../docs/console.md"));
        return page.split("```" + language + "\n", 2)[1].split("```", 2)[0];
    }

    private static List<String> words(String line) {
        return List.of(line.strip().split(" ", -1));
    }

    private static void startNginx(int consolePort) throws Exception {
        run(words("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=" + HOST
                + " -keyout console.key -out console.crt"));
        StringBuilder file = new StringBuilder("daemon off; master_process off; pid nginx.pid; events {}\n");
        file.append("http { access_log off;\n");
        for (String kind : List.of("client_body", "proxy", "fastcgi", "uwsgi", "scgi")) {
            file.append(kind).append("_temp_path temporary;\n");
        }
        String server =
                documented("nginx").replace(":8080;", ":" + consolePort + ";").replace("/etc/torc/", directory + "/");
        assertThat(server).contains("listen 443 ");
        for (Proxy proxy : Proxy.values()) {
            PORTS.put(proxy, FreePort.find());
            String own = server.replace("listen 443 ", "listen 127.0.0.1:" + PORTS.get(proxy) + " ");
            file.append(
                    proxy == Proxy.DOCUMENTED
                            ? own
                            : own.replaceAll("proxy_set_header .*", "")
                                    .replace("location / {", "location / { proxy_http_version 1.1;"));
        }
        Files.writeString(directory.resolve("nginx.conf"), file + "}\n");
        start(
                "nginx",
                List.of(NGINX.toString(), "-p", directory + "/", "-c", "nginx.conf", "-e", "stderr"),
                PORTS.getOrDefault(Proxy.WITHOUT_HEADERS, 0));
    }

    private static void start(String name, List<String> line, int port) throws IOException {
        Path log = directory.resolve(name + ".log");
        Process process = new ProcessBuilder(line)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        PROCESSES.add(process);
        await().atMost(Duration.ofMinutes(2)).until(() -> !process.isAlive() || listens(port));
        assertThat(process.isAlive()).as(Files.readString(log)).isTrue();
    }

    private static boolean listens(int port) {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            return socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    @AfterAll
    static void stop() throws InterruptedException {
        for (Process process : PROCESSES) {
            process.destroyForcibly().waitFor();
        }
        if (servers != null) {
            servers.close();
        }
    }

    private static String run(List<String> line) throws Exception {
        Process process = new ProcessBuilder(line)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    /** Returns the head and the body of the reply. */
    private static String curl(Proxy proxy, String path, String... options) throws Exception {
        List<String> line = new ArrayList<>(words("curl -sSi --max-time 120 --noproxy * --path-as-is"
                + " --cacert console.crt --connect-to ::127.0.0.1:" + PORTS.get(proxy) + " https://" + HOST + path));
        line.addAll(List.of(options));
        return run(line);
    }

    private static String ask(String... words) throws IOException {
        try (NodeClient client = new NodeAccess("secret", null, "default").connect(node)) {
            return client.call(words).text();
        }
    }

    @ParameterizedTest
    @EnumSource
    void visitorsOfTheProxyAreNotThisMachine(Proxy proxy) throws Exception {
        ask("CONFIG", "SET", "requirepass", "");
        assertThat(curl(proxy, "/v1/keys")).startsWith("HTTP/1.1 403").contains("the servers have no password");
        assertThat(curl(proxy, "/v1/keys", "-H", "Host: localhost", "-H", "X-Forwarded-For: 127.0.0.1"))
                .startsWith("HTTP/1.1 403");
    }

    @ParameterizedTest
    @EnumSource
    void thePageLogsInWithASecureCookieAndRunsACommand(Proxy proxy) throws Exception {
        ask("CONFIG", "SET", "requirepass", "secret");
        try (Browser browser = new Browser(
                directory.resolve("profile-" + proxy),
                "--no-proxy-server",
                "--host-resolver-rules=MAP " + HOST + " 127.0.0.1:" + PORTS.get(proxy) + ", MAP * ~NOTFOUND",
                "--ignore-certificate-errors")) {
            browser.open("https://" + HOST + "/#/shell");
            browser.type("input[name=password]", "secret");
            browser.key("Enter", 13);
            browser.until("document.querySelector('.prompt') || document.querySelector('.login .error').textContent");
            assertThat(browser.evaluate("document.querySelector('.login .error')?.textContent"))
                    .isNull();
            browser.type(".prompt", "PING");
            browser.key("Enter", 13);
            browser.until("document.querySelector('.log .reply')?.textContent.startsWith('PONG')");
            assertThat(browser.send("Network.getCookies", Map.of()).toString()).contains("secure=true");
            if (proxy == Proxy.DOCUMENTED) {
                new Tour(browser, "https://" + HOST + "/", new NodeAccess("secret", null), node)
                        .ofTorc("starts by itself");
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void otherSitesAreRefused(Proxy proxy) throws Exception {
        ask("CONFIG", "SET", "requirepass", "secret");
        assertThat(curl(proxy, "/v1/session", "--json", LOGIN, "-H", "Origin: https://other.example"))
                .startsWith("HTTP/1.1 403");
    }

    @Test
    void programsGetASecureCookieTooAndKeysAndLargeValuesPassUnchanged() throws Exception {
        ask("CONFIG", "SET", "requirepass", "secret");
        assertThat(curl(Proxy.DOCUMENTED, "/v1/session", "--json", LOGIN)).containsPattern("torc-session.*; Secure");
        Files.write(directory.resolve("value"), new byte[2 << 20]);
        String path = "/v1/keys/a//b%2F../c%25";
        assertThat(curl(Proxy.DOCUMENTED, path, "-u", ":secret", "-X", "PUT", "--data-binary", "@value"))
                .contains("HTTP/1.1 200");
        assertThat(curl(Proxy.DOCUMENTED, "/v1/keys?key=" + "%FF".repeat(9_000), "-u", ":secret"))
                .contains("there is no such key");
        assertThat(ask("STRLEN", "a//b/../c%")).isEqualTo(Integer.toString(2 << 20));
    }
}
