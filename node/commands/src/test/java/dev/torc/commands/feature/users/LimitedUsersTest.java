package dev.torc.commands.feature.users;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeConnection;
import dev.torc.commands.call.client.Client;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rules of users that Redis 7.0 does not have: databases, as in Valkey 9.1, connections and requests. */
class LimitedUsersTest {
    private static final String OK = "+OK\r\n";

    private final CommandFixture commands = new CommandFixture();
    private final Client shop = commands.newClient();

    @BeforeEach
    void logIn() {
        setUser("on", ">secret", "~*", "&*", "+@all");
        assertThat(logIn(shop)).isEqualTo(OK);
    }

    @AfterEach
    void check() {
        commands.close();
    }

    private String logIn(Client client) {
        return commands.run(client, "AUTH", "shop", "secret");
    }

    private void setUser(String... rules) {
        assertThat(trySetUser(rules)).isEqualTo(OK);
    }

    private String trySetUser(String... rules) {
        String[] words = new String[3 + rules.length];
        words[0] = "ACL";
        words[1] = "SETUSER";
        words[2] = "shop";
        System.arraycopy(rules, 0, words, 3, rules.length);
        return commands.run(words);
    }

    private String run(String command) {
        return commands.run(shop, command.split(" ", -1));
    }

    private void assertRefused(String command) {
        assertThat(run(command)).as(command).startsWith("-NOPERM ").contains("database");
    }

    @Test
    void theNameThatNodesLogInWithGivesNoRights() {
        commands.run("ACL", "SETUSER", "torc-cluster", "on", ">secret", "-@all");
        assertThat(run("AUTH torc-cluster secret")).isEqualTo(OK);
        assertThat(run("SET k v")).startsWith("-NOPERM ");
    }

    @Test
    void usersMayHaveSomeDatabasesOnly() {
        commands.run("SELECT", "3");
        commands.run("SET", "k", "theirs");
        commands.run("SELECT", "0");
        commands.run("SET", "k", "ours");
        run("SELECT 3");
        setUser("db=1,0,1");

        assertRefused("GET k");
        assertRefused("SET k new");
        assertRefused("DBSIZE");
        assertThat(run("PING")).isEqualTo("+PONG\r\n");
        assertThat(run("SELECT 0")).isEqualTo(OK);
        assertThat(run("GET k")).isEqualTo("$4\r\nours\r\n");
        assertRefused("COPY k k DB 1 DB 3 REPLACE");
        assertThat(run("COPY k k DB 1")).isEqualTo(":1\r\n");
        assertRefused("SELECT 3");
        assertRefused("MOVE k 3");
        assertRefused("COPY k k DB 3 REPLACE");
        assertRefused("SWAPDB 0 3");
        assertRefused("FLUSHALL");
        assertRefused("INVALIDATE ALL");
        assertThat(commands.run("ACL", "DRYRUN", "shop", "SELECT", "3")).contains("database");
        assertThat(commands.run("ACL", "LOG", "1")).contains("\r\ndatabase\r\n");
        commands.run("SELECT", "3");
        assertThat(commands.run("GET", "k")).isEqualTo("$6\r\ntheirs\r\n");
    }

    @Test
    void aTransactionIsCheckedInTheDatabaseThatItSelects() {
        setUser("db=0,1");
        run("MULTI");
        run("SELECT 1");
        run("SET k 1");
        assertThat(run("EXEC")).isEqualTo("*2\r\n+OK\r\n+OK\r\n");
        run("MULTI");
        run("SET k 2");
        setUser("db=0");
        assertThat(run("EXEC")).startsWith("*1\r\n-NOPERM ");
    }

    @Test
    void rulesAboutDatabasesAreShownAndReadAgain() {
        assertThat(commands.run("ACL", "LIST")).doesNotContain("db");
        setUser("db=2,1");
        assertThat(commands.run("ACL", "LIST")).contains(" ~* &* db=1,2 +@all");
        assertThat(commands.run("ACL", "GETUSER", "shop")).contains("databases\r\n$6\r\ndb=1,2");
        setUser("resetdbs");
        assertThat(commands.run("ACL", "LIST")).contains(" resetdbs ");
        assertRefused("GET k");
        setUser("(%R~* +get db=0)");
        assertThat(run("GET k")).isEqualTo("$-1\r\n");
        assertRefused("SET k 1");
        setUser("alldbs");
        assertThat(run("SET k 1")).isEqualTo(OK);
        for (String wrong : new String[] {"db=", "db=x", "db=0,", "db=-1", "db=99999999999"}) {
            assertThat(trySetUser(wrong)).as(wrong).startsWith("-ERR Error in ACL SETUSER modifier '" + wrong + "': ");
        }
    }

    @Test
    void usersMayHaveSoManyRequestsASecond() {
        setUser("max-requests=3");
        for (int second = 0; second < 2; second++) {
            for (int i = 0; i < 3; i++) {
                assertThat(run("INCR n")).isEqualTo(":" + (3 * second + i + 1) + "\r\n");
            }
            assertThat(run("INCR n")).isEqualTo("-QUOTA user 'shop' may send 3 requests per second\r\n");
            assertThat(run("INCR n")).startsWith("-QUOTA ");
            assertThat(commands.run("GET", "n")).as("others go on").endsWith("\r\n" + 3 * (second + 1) + "\r\n");
            commands.advance(1_000);
        }
        setUser("max-requests=0");
        for (int i = 0; i < 5; i++) {
            assertThat(run("PING")).isEqualTo("+PONG\r\n");
        }
    }

    @Test
    void usersMayHaveSoManyConnections() {
        setUser("max-connections=2");
        Client second = commands.newClient();
        Client third = commands.newClient();
        assertThat(logIn(second)).isEqualTo(OK);
        assertThat(logIn(second)).as("again").isEqualTo(OK);
        assertThat(logIn(third)).isEqualTo("-QUOTA user 'shop' has reached its connection limit\r\n");
        assertThat(commands.run(third, "ACL", "WHOAMI")).contains("default");
        commands.disconnect(second);
        assertThat(commands.run(third, "HELLO", "3", "AUTH", "shop", "secret")).startsWith("%7\r\n");
    }

    @Test
    void limitsAreShownAndReadAgain() {
        setUser("max-connections=2", "max-requests=100");
        assertThat(commands.run("ACL", "LIST")).contains(" max-connections=2 max-requests=100 ~* ");
        assertThat(commands.run("ACL", "GETUSER", "shop"))
                .contains("limits\r\n$34\r\nmax-connections=2 max-requests=100\r\n");
        assertThat(trySetUser("max-requests=many")).contains("not a number (expected: ");
        assertThat(trySetUser("max-connections=-1")).contains("not a number (expected: ");
        setUser("reset");
        assertThat(commands.run("ACL", "LIST")).doesNotContain("max-");
    }

    @Test
    void aLinkForMessagesLastsWhileItsUserMayOpenIt() {
        FakeConnection link = (FakeConnection) shop.connection();
        setUser("resetchannels");
        assertThat(run("TORC MESSAGES SHARDS yes")).isEqualTo(OK);

        setUser(">another");
        assertThat(link.killed()).isFalse();

        setUser("allchannels", "-torc|messages");
        assertThat(link.killed()).isTrue();
    }

    @Test
    void onlyAUserThatMayCreateUsersCanContinueAsAnother() {
        assertThat(run("TORC AS nobody")).isEqualTo("-ERR User 'nobody' not found\r\n");
        setUser("-acl|setuser");

        assertThat(run("TORC AS default")).startsWith("-NOPERM only a user that may run ACL SETUSER");
        assertThat(run("ACL WHOAMI")).contains("shop");
    }

    @ParameterizedTest
    @CsvSource({
        "(+get, Unmatched parenthesis",
        "<other, does not exist",
        "#abc, 64 characters",
        "+nosuch, Unknown command",
        "+@nosuch, Unknown command",
        "~more, after the * pattern",
        "&more, after the * pattern",
        "nonsense, Syntax error"
    })
    void aWrongRuleLeavesTheUserUnchanged(String rule, String error) {
        String before = commands.run("ACL", "GETUSER", "shop");

        assertThat(trySetUser("off", rule)).startsWith("-ERR ").contains(error);
        assertThat(commands.run("ACL", "GETUSER", "shop")).isEqualTo(before);
    }

    @Test
    void eachCommandOfAPipelineIsCheckedByItsOwnKeyAndArguments() {
        setUser("resetkeys", "~a:*", "%W~w:*", "%R~r:*");
        List<String> pipeline = List.of(
                "SET a:1 v",
                "SET a:2 v",
                "SET b:1 v",
                "SET a:3 v",
                "SET w:1 v",
                "SET w:1 v GET",
                "SET a:4 v",
                "SET r:1 v",
                "GET a:5",
                "GET r:1",
                "GET w:1");

        String replies = commands.runBatch(
                shop, pipeline.stream().map(line -> line.split(" ", -1)).toList());

        assertThat(replies.lines().map(line -> line.split(" ", -1)[0]))
                .containsExactly(
                        "+OK", "+OK", "-NOPERM", "+OK", "+OK", "-NOPERM", "+OK", "-NOPERM", "$-1", "$-1", "-NOPERM");
    }
}
