package dev.torc.console;

import static dev.torc.console.RunningConsole.basic;
import static dev.torc.console.RunningConsole.map;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Large;
import dev.torc.settings.Settings;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The servers say at each request who somebody is, and what they may do. */
@SuppressWarnings("NullAway.Init")
@Large
class LoginsTest {
    private static final String BACKUP = "{\"action\": \"backup\", \"preview\": true}";

    private RunningConsole console;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        console = new RunningConsole(directory, false);
    }

    @AfterEach
    void stop() {
        console.close();
    }

    private int act(String login) throws Exception {
        return console.as(login, "POST", "/v1/actions", BACKUP).statusCode();
    }

    @Test
    void aRefusalForTooManyRequestsIsNoRight() throws Exception {
        console.setUser("slow", "~* +get max-requests=1");
        String token = console.bearer("slow", "secret");
        for (int i = 0; i < 5; i++) {
            assertThat(act(token)).isIn(403, 429);
            assertThat(map(console.as(token, "GET", "/v1/session", "")).get("operate"))
                    .isEqualTo(false);
        }
    }

    @Test
    void switchingUsersEndsThePreviousToken() throws Exception {
        console.setUser("ann", "~* +@all");
        console.setUser("bob", "~* +get");
        String token = console.bearer("ann", "secret");

        map(console.as(token, "POST", "/v1/session", "{\"user\": \"bob\", \"password\": \"secret\"}"));

        assertThat(act(token)).isEqualTo(401);
    }

    @Test
    void aReadOnlySessionSeesNoSensitiveSetting() throws Exception {
        String login = "Bearer "
                + map(console.json("POST", "/v1/session", "{\"user\": \"\", \"password\": \"\", \"readOnly\": true}"))
                        .get("token");
        Settings settings = new Settings(".");

        Object reply = map(console.as(login, "POST", "/v1/command", "{\"command\": [\"CONFIG\", \"GET\", \"*\"]}"))
                .get("reply");

        assertThat(((List<?>) reply).stream().map(String::valueOf))
                .contains("maxmemory")
                .noneMatch(word ->
                        settings.names().contains(word) && settings.isSensitive(word) && !word.endsWith("user"));
        assertThat(console.as(login, "POST", "/v1/command", "{\"command\": [\"ACL\", \"LIST\"]}")
                        .statusCode())
                .isEqualTo(403);
    }

    @ParameterizedTest
    @ValueSource(strings = {"DELUSER ann", "SETUSER ann off", "SETUSER ann resetpass >other"})
    void aLoginEndsWithItsUserOrPassword(String change) throws Exception {
        console.setUser("ann", "~* +@all");
        String token = console.bearer("ann", "secret");
        assertThat(List.of(act(token), act(basic("ann", "secret")))).containsOnly(200);

        console.ask(("ACL " + change).split(" ", -1));
        assertThat(List.of(act(token), act(basic("ann", "secret")))).containsOnly(401);

        console.setUser("ann", "~* +@all");
        assertThat(act(token)).as("a token that has ended stays so").isEqualTo(401);
    }

    @Test
    void rightsComeAndGoAtOnce() throws Exception {
        console.setUser("ann", "+@all");
        String token = console.bearer("ann", "secret");
        console.ask("ACL", "SETUSER", "ann", "-config");
        assertThat(act(token)).isEqualTo(403);
        console.ask("ACL", "SETUSER", "ann", "+config|get");
        assertThat(act(token)).isEqualTo(200);
    }

    @Test
    void aNewPasswordOfTheDefaultUserHoldsAtOnce() throws Exception {
        console.get("/v1/keys");
        console.ask("CONFIG", "SET", "requirepass", "secret");
        assertThat(console.send("GET", "/v1/keys", "").statusCode()).isEqualTo(401);
    }

    @Test
    void otherMachinesAreRefusedAsSoonAsThePasswordIsGone() throws Exception {
        console.ask("CONFIG", "SET", "requirepass", "secret");
        assertThat(fromAfar("GET", "/v1/keys", "")).isEqualTo(200);
        map(console.as(
                basic("default", "secret"),
                "POST",
                "/v1/command",
                "{\"command\": [\"CONFIG\", \"SET\", \"requirepass\", \"\"]}"));
        assertThat(fromAfar("GET", "/v1/keys", "")).isEqualTo(403);
    }

    @Test
    void whatIsOpenToTheServersMachineIsClosedToOthers() throws Exception {
        console.ask("CONFIG", "SET", "requirepass", "secret");
        String debug = "{\"command\": [\"DEBUG\", \"SLEEP\", \"0\"]}";
        map(console.as(basic("default", "secret"), "POST", "/v1/command", debug));
        assertThat(fromAfar("POST", "/v1/command", debug)).isEqualTo(403);
        assertThat(fromAfar("POST", "/v1/command", "{\"command\": [\"CONFIG\", \"SET\", \"hz\", \"20\"]}"))
                .isEqualTo(200);
    }

    private int fromAfar(String method, String path, String body) throws IOException {
        RemoteExchange exchange = new RemoteExchange(method, path, "Authorization", basic("default", "secret"));
        console.handler.handle(exchange.with(body.getBytes(UTF_8)));
        return exchange.getResponseCode();
    }

    @Test
    void onlyATokenIsAToken() throws Exception {
        console.setUser("ann", "+@all");
        console.get("/v1/session");
        map(console.as(basic("ann", "secret"), "GET", "/v1/session", ""));
        String digest = Base64.getEncoder()
                .encodeToString(MessageDigest.getInstance("SHA-256").digest("ann\0secret".getBytes(UTF_8)));
        for (String word : List.of("basic " + digest, digest, "nobody", "null", "ann", "ann:secret")) {
            assertThat(act("Bearer " + word)).as(word).isEqualTo(401);
        }
    }

    @Test
    void aNameWithoutItsPasswordIsNotThatUser() throws Exception {
        console.setUser("ann", "+@all");
        assertThat(console.json("POST", "/v1/session", "{\"user\": \"ann\"}").statusCode())
                .isEqualTo(401);
    }

    @Test
    void aRequestWithTwoLoginsIsRefused() throws Exception {
        console.setUser("ann", "+@all");
        String first = console.bearer("ann", "secret");
        String second = console.bearer("default", "");
        assertThat(console.send("GET", "/v1/session", "", "Authorization", first, "Authorization", second)
                        .statusCode())
                .isEqualTo(400);
        String cookie = "torc-session-" + console.port() + "=";
        String cookies = first.replace("Bearer ", cookie) + "; " + second.replace("Bearer ", cookie);
        assertThat(console.send("GET", "/v1/session", "", "Cookie", cookies).statusCode())
                .isEqualTo(400);
    }

    @Test
    void oneUsersManyLoginsEndOnlyTheirOwn() throws Exception {
        console.setUser("ann", "+@all");
        console.setUser("bob", "");
        String ann = console.bearer("ann", "secret");
        String first = console.bearer("bob", "secret");
        for (int i = 0; i < 500; i++) {
            console.bearer("bob", "secret");
        }
        assertThat(List.of(act(ann), act(first))).containsExactly(200, 401);
    }

    @Test
    void activityHasOnlyWhatTheUserMayAskFor() throws Exception {
        console.ask("CONFIG", "SET", "slowlog-log-slower-than", "0");
        console.ask("SET", "salary", "confidential");
        assertThat(console.get("/v1/activity").toString()).contains("confidential");

        console.setUser("counts", "+info +slowlog|len");
        HttpResponse<String> refused = console.as(basic("counts", "secret"), "GET", "/v1/activity", "");
        assertThat(refused.statusCode()).as(refused.body()).isEqualTo(403);

        console.setUser("reads", "+info +slowlog");
        Map<?, ?> activity = map(console.as(basic("reads", "secret"), "GET", "/v1/activity", ""));
        assertThat(activity.get("slow").toString()).contains("confidential");
        assertThat((List<?>) activity.get("clients")).isEmpty();
        assertThat(activity.get("problems").toString()).contains("NOPERM");
    }

    @Test
    void anotherUserWatchesTheNodesWhenTheFirstIsDeleted() throws Exception {
        console.setUser("ann", "+@all");
        map(console.as(basic("ann", "secret"), "GET", "/v1/cluster", ""));
        console.ask("ACL", "DELUSER", "ann");
        console.ask("SET", "k", "v");
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(console.get("/v1/cluster").toString())
                        .contains("keys=1,")
                        .doesNotContain("failed"));
    }
}
