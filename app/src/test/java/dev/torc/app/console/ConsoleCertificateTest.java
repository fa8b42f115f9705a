package dev.torc.app.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.torc.commands.execution.CommandGroups;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.server.TorcServer;
import dev.torc.settings.Settings;
import dev.torc.transport.TestCertificates;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The console shows its server's certificate. A user that this names lends no rights to visitors. */
@Large
@Timeout(120)
class ConsoleCertificateTest {
    @TempDir
    private Path directory;

    @Test
    void aVisitorWithoutALoginHasTheDefaultUsersRights() throws Exception {
        assertThat(query("user default on nopass ~* +@all").statusCode()).isEqualTo(200);
        assertThat(query("user default on nopass ~* +@all -scan").body()).contains("NOPERM");
    }

    @Test
    void aPasswordIsStillNeeded() throws Exception {
        assertThat(query("requirepass secret").statusCode()).isEqualTo(401);
    }

    /** Lists the keys by SQL, which opens connections of its own. */
    private HttpResponse<String> query(String setting) throws Exception {
        HttpServer admin = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        try (TorcServer server =
                        new TorcServer(settings(setting), CommandGroups.all(), TorcServer.Surroundings.none());
                ServerConsole console = new ServerConsole(server);
                HttpClient http = HttpClient.newHttpClient()) {
            server.start();
            admin.createContext("/", console);
            admin.start();
            HttpRequest request = HttpRequest.newBuilder(
                            URI.create("http://127.0.0.1:" + admin.getAddress().getPort() + "/v1/sql"))
                    .header("Content-Type", "application/json")
                    .POST(BodyPublishers.ofString("{\"query\": \"select * from keys\", \"timeout\": 100}"))
                    .build();
            return http.send(request, BodyHandlers.ofString());
        } finally {
            admin.stop(0);
        }
    }

    private Settings settings(String more) throws IOException {
        TestCertificates certificates = TestCertificates.shared();
        String text = String.join(
                "\n",
                "bind 127.0.0.1\nport 0\nevent-loops 1\nsave \"\"\nadmin-port 0",
                "dir " + directory,
                "tls-port " + FreePort.find(),
                "tls-cert-file " + certificates.get("server").certificateFile(),
                "tls-key-file " + certificates.get("server").keyFile(),
                "tls-ca-cert-file " + certificates.get("ca").certificateFile(),
                "tls-auth-clients-user CN",
                "user server on +@all ~*",
                more);
        Settings settings = new Settings("/");
        settings.load(text, _ -> "", _ -> true);
        return settings;
    }
}
