package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** No script can tell which event loop runs it. */
@Timeout(60)
class ScriptsOnSeveralLoopsTest {
    private static final int LOOPS = 4;
    private static final String DRAW = "return tostring(math.random())";

    private RunningServer server;

    /** One client on each loop. */
    private final List<TestClient> clients = new ArrayList<>();

    @BeforeEach
    void start() throws Exception {
        server = new RunningServer("event-loops " + LOOPS);
        for (int i = 0; i < LOOPS; i++) {
            clients.add(server.connect());
        }
    }

    @AfterEach
    void stop() throws Exception {
        for (TestClient client : clients) {
            client.close();
        }
        server.close();
    }

    private static String eval(String script) {
        return "eval \"" + script + "\" 0";
    }

    private List<String> askEach(String command) throws IOException {
        List<String> replies = new ArrayList<>();
        for (TestClient client : clients) {
            replies.add(client.ask(command));
        }
        return replies;
    }

    private String askFirst(String command) throws IOException {
        return clients.getFirst().ask(command);
    }

    @Test
    void aRateLimiterCountsTheRequestsOfAllLoops() throws IOException {
        for (int i = 0; i < 20; i++) {
            askEach("eval \"return redis.call('zadd', KEYS[1], 1, '1:' .. math.random())\" 1 requests");
        }
        assertThat(askFirst("zcard requests")).isEqualTo(":80");
    }

    @Test
    void anotherServerDrawsOtherNumbers() throws Exception {
        try (RunningServer other = new RunningServer();
                TestClient client = other.connect()) {
            assertThat(client.ask(eval(DRAW))).isNotEqualTo(askFirst(eval(DRAW)));
        }
    }

    @Test
    void aSeedHoldsForTheNextScriptsOnAllLoops() throws IOException {
        String four = askFirst(
                eval("math.randomseed(7) local r = math.random return r() .. ' ' .. r() .. ' ' .. r() .. ' ' .. r()"));

        askFirst(eval("math.randomseed(7)"));

        assertThat(String.join(" ", askEach(eval(DRAW)))).isEqualTo(four);
    }

    @Test
    void settingsOfJsonHoldOnAllLoopsUntilAFlush() throws IOException {
        askFirst(eval("cjson.encode_number_precision(3)"));
        assertThat(askEach(eval("return cjson.encode(1.23456)"))).containsOnly("1.23");

        askFirst("script flush");
        assertThat(askEach(eval("return cjson.encode(1.23456)"))).containsOnly("1.23456");
    }

    @Test
    void aLibraryHasItsVariablesOnce() throws IOException {
        String load = "function load replace \"#!lua name=lib\\nlocal calls, seen = 0, {}"
                + " redis.register_function('count', function()"
                + " calls = calls + 1 seen[calls] = true return calls + #seen end)\"";
        askFirst(load);
        assertThat(askEach("fcall count 0")).containsExactly(":2", ":4", ":6", ":8");

        askFirst("function load \"#!lua name=other\\nredis.register_function('f', function() end)\"");
        assertThat(askFirst("fcall count 0")).isEqualTo(":10");

        askFirst(load);
        assertThat(askEach("fcall count 0")).containsExactly(":2", ":4", ":6", ":8");
    }

    @Test
    void functionsThatRunAtOnceServeTheirOwnClients() throws IOException {
        askFirst("function load \"#!lua name=lib\\nlocal calls, STEPS = 0, {one = 1}"
                + " local function add(key) return redis.call('incrby', key, STEPS.one) end"
                + " redis.register_function('add', function(keys) for i = 1, 9 do add(keys[1]) end return add(keys[1]) end)"
                + " redis.register_function('count', function() calls = calls + 1 return calls end)\"");
        int rounds = 200;

        for (int loop = 0; loop < LOOPS; loop++) {
            clients.get(loop).send(("fcall add 1 key" + loop + "\r\nfcall count 1 key" + loop + "\r\n").repeat(rounds));
        }

        for (TestClient client : clients) {
            for (int round = 1; round <= rounds; round++) {
                assertThat(client.reply()).isEqualTo(":" + 10 * round);
                assertThat(client.reply()).startsWith(":");
            }
        }
        assertThat(askFirst("fcall count 0")).isEqualTo(":" + (LOOPS * rounds + 1));
    }

    @Test
    void addressesAndMemoryLookTheSameOnAllLoops() throws IOException {
        askFirst(eval("return #('x'):rep(3000000)"));
        String look = "local set, all = {}, {collectgarbage('count'), gcinfo(), tostring(getmetatable('')),"
                + " tostring(getmetatable(_G).__index), tostring((ipairs{})), tostring(redis.call)}"
                + " for name, value in pairs(_G) do if value ~= KEYS and value ~= ARGV then set[value] = name end end"
                + " for value, name in pairs(set) do all[#all + 1] = name .. tostring(value) end"
                + " return table.concat(all, ' ')";

        List<String> seen = askEach(eval(look));

        assertThat(seen.getFirst()).contains("redistable: 0x");
        assertThat(seen).containsOnly(seen.getFirst());
    }
}
