package dev.torc.commands.feature.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeProcess;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.feature.server.info.InfoCommand;
import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InfoTest {
    private final CommandFixture commands = new CommandFixture();

    @BeforeEach
    void giveAProcess() {
        commands.server().process(new FakeProcess());
    }

    @AfterEach
    void check() {
        commands.close();
    }

    private Map<String, String> fields() {
        return InfoCommand.all(commands.server(), commands.nowMs())
                .toString()
                .lines()
                .filter(line -> line.contains(":"))
                .filter(line -> !line.startsWith("module:")) // the one name that comes twice
                .collect(Collectors.toMap(
                        line -> line.substring(0, line.indexOf(':')), line -> line.substring(line.indexOf(':') + 1)));
    }

    /** Returns the headings and names of fields in order, without those that depend on earlier commands. */
    private static List<String> outline(String info) {
        return Arrays.stream(info.split("\r\n", -1))
                .filter(line -> !line.isEmpty() && !line.startsWith("$") && !line.startsWith("cmdstat_"))
                .filter(line -> !line.startsWith("latency_percentiles_") && !line.startsWith("errorstat_"))
                .map(line -> line.contains(":") ? line.substring(0, line.indexOf(':')) : line)
                .toList();
    }

    @Large
    @Test
    void hasEverySectionAndFieldOfRedisInItsOrder(@TempDir Path directory) {
        try (RedisServer redis = RedisServer.start(directory, "--save", "")) {
            for (String section :
                    List.of("default", "all", "everything", "server", "memory", "nosuch", "module_list")) {
                List<String> expected = outline(redis.text("INFO", section));
                List<String> ours = new ArrayList<>(outline(commands.run("INFO", section)));
                ours.retainAll(expected);
                assertThat(ours).as("INFO %s", section).isEqualTo(expected);
            }
        }
    }

    @Large
    @Test
    void hasEveryFieldThatBothRedisAndValkeyHave(@TempDir Path directory) {
        try (RedisServer redis = RedisServer.startNewer(directory, "--save", "");
                RedisServer valkey = RedisServer.startValkey(directory, "--save", "")) {
            List<String> common = new ArrayList<>(outline(redis.text("INFO", "everything")));
            common.retainAll(outline(valkey.text("INFO", "everything")));
            common.removeAll(List.of("listener0")); // this fixture has no listener

            assertThat(outline(commands.run("INFO", "everything"))).containsAll(common);
            assertThat(names(commands.run("CLIENT", "INFO"))).containsAll(names(valkey.text("CLIENT", "INFO")));
        }
    }

    private static List<String> names(String clientLine) {
        return Pattern.compile("([a-z-]+)=")
                .matcher(clientLine)
                .results()
                .map(field -> field.group(1))
                .toList();
    }

    @Test
    void namesJsonBloomFiltersAndSearchAsRedisNamesItsModules() {
        String rest = "$3 ver :80800 $4 path $0  $4 args *0 ";
        String list = ("*3 *8 $4 name $6 ReJSON " + rest + "*8 $4 name $2 bf " + rest + "*8 $4 name $6 search " + rest)
                .replace(" ", "\r\n");

        assertThat(commands.run("MODULE", "LIST")).isEqualTo(list);
        assertThat(commands.run("HELLO")).endsWith("modules\r\n" + list);
        assertThat(commands.run("INFO", "modules"))
                .contains("\nmodule:name=ReJSON,ver=80800,api=1,", "\nmodule:name=bf,ver=80800,api=1,");
        assertThat(commands.run("COMMAND", "LIST", "FILTERBY", "MODULE", "ReJSON"))
                .contains("\njson.get\r")
                .doesNotContain("\nget\r", "\nbf.add\r");
    }

    @Test
    void countsKeysThatClientsWatchOrWaitFor() {
        Client other = commands.newClient();
        commands.run("WATCH", "a", "b");
        commands.run(other, "WATCH", "a");
        assertThat(fields()).containsEntry("watching_clients", "2").containsEntry("total_watched_keys", "2");
        assertThat(commands.run("CLIENT", "INFO")).contains(" watch=2 ");

        commands.run("SET", "a", "1");
        commands.run("UNWATCH");
        commands.run(other, "UNWATCH");
        assertThat(fields()).containsEntry("watching_clients", "0").containsEntry("total_watched_keys", "0");

        commands.run("XGROUP", "CREATE", "s", "g", "$", "MKSTREAM");
        commands.run(other, "XREADGROUP", "GROUP", "g", "c", "BLOCK", "0", "STREAMS", "s", ">");
        Client third = commands.newClient();
        commands.run(third, "BLPOP", "x", "y", "0");
        assertThat(fields())
                .containsEntry("total_blocking_keys", "3")
                .containsEntry("total_blocking_keys_on_nokey", "1");

        commands.disconnect(other);
        commands.disconnect(third);
        assertThat(fields())
                .containsEntry("total_blocking_keys", "0")
                .containsEntry("total_blocking_keys_on_nokey", "0");
    }

    @Test
    void countsRefusalsByTheirReason() {
        commands.run("ACL", "SETUSER", "u", "on", "nopass", "+get", "~a");
        Client user = commands.newClient();
        commands.run(user, "AUTH", "nobody", "x");
        commands.run(user, "AUTH", "u", "x");
        commands.run(user, "GET", "b");
        commands.run(user, "GET", "b");

        assertThat(fields())
                .containsEntry("acl_access_denied_auth", "1")
                .containsEntry("acl_access_denied_key", "2")
                .containsEntry("acl_access_denied_cmd", "0");
        commands.run("CONFIG", "RESETSTAT");
        assertThat(fields()).containsEntry("acl_access_denied_key", "0");
    }

    @Test
    void theMemoryInUseIsExactFromTheFirstKeyOn() {
        long before = Long.parseLong(fields().getOrDefault("used_memory", ""));
        commands.run("SET", "key", "x".repeat(1000));
        long after = Long.parseLong(fields().getOrDefault("used_memory", ""));
        assertThat(after - before).isBetween(1000L, 2000L);
    }

    @Test
    void showsTheSectionsAskedForInAnyCaseOnceEach() {
        assertThat(commands.run("INFO", "CPU", "cluster", "cpu", "nosuch"))
                .contains("# CPU\r\n", "# Cluster\r\n")
                .containsOnlyOnce("used_cpu_sys:")
                .doesNotContain("# Server");
        assertThat(commands.run("INFO", "nosuch")).isEqualTo("$0\r\n\r\n");
    }

    @Test
    void isAVerbatimTextInResp3() {
        commands.client().protocol(3);
        assertThat(commands.run("INFO", "cluster")).isEqualTo("=34\r\ntxt:# Cluster\r\ncluster_enabled:0\r\n\r\n");
    }

    @Test
    void errorsCountAsThoseOfTheCommandThatHadThem() {
        commands.run("LPUSH", "list", "1");
        commands.run("MULTI");
        commands.run("INCR", "list");
        commands.run("EXEC");
        Client waiting = commands.newClient();
        commands.run(waiting, "BLPOP", "none", "0");
        commands.run("CLIENT", "UNBLOCK", Long.toString(waiting.id()), "ERROR");
        assertThat(commands.heard(waiting)).startsWith("-UNBLOCKED");
        Map<String, String> info = fields();
        assertThat(info.get("cmdstat_incr")).endsWith("failed_calls=1");
        assertThat(info.get("cmdstat_exec")).endsWith("failed_calls=0");
        assertThat(info.get("cmdstat_blpop")).startsWith("calls=1,").endsWith("failed_calls=1");
        assertThat(info).containsEntry("total_error_replies", "2");
    }

    @Test
    void countsCommandsErrorsAndKeys() {
        commands.run("SET", "k", "v");
        commands.run("SET", "w", "v", "PX", "50000");
        commands.run("GET", "k");
        commands.run("GET", "missing");
        commands.run("INCR", "k");
        commands.run("GET");
        Map<String, String> info = fields();
        assertThat(info.get("cmdstat_get")).startsWith("calls=2,").endsWith(",rejected_calls=1,failed_calls=0");
        assertThat(info.get("cmdstat_incr")).startsWith("calls=1,").endsWith(",rejected_calls=0,failed_calls=1");
        assertThat(info)
                .containsEntry("errorstat_ERR", "count=2")
                .containsEntry("total_error_replies", "2")
                .containsEntry("total_commands_processed", "5")
                .containsEntry("keyspace_hits", "1")
                .containsEntry("keyspace_misses", "1")
                .containsEntry("db0", "keys=2,expires=1,avg_ttl=50000")
                .containsEntry("uptime_in_days", "1");
    }

    @Test
    void startsAnewAfterConfigResetStat() {
        commands.run("SET", "k", "v");
        commands.run("GET", "missing");
        commands.run("NOSUCH");
        assertThat(commands.run("CONFIG", "RESETSTAT")).isEqualTo("+OK\r\n");
        Map<String, String> info = fields();
        assertThat(info)
                .containsEntry("keyspace_misses", "0")
                .containsEntry("total_error_replies", "0")
                .containsEntry("total_commands_processed", "1")
                .doesNotContainKeys("cmdstat_set", "errorstat_ERR", "latency_percentiles_usec_set");
        assertThat(info.get("cmdstat_config|resetstat")).startsWith("calls=1,");
        assertThat(info).containsEntry("db0", "keys=1,expires=0,avg_ttl=0");
    }

    @Test
    void showsPercentilesAsSetAndNoneWithoutTracking() {
        commands.run("SET", "k", "v");
        commands.run("CONFIG", "SET", "latency-tracking-info-percentiles", "50 99.99 100");
        assertThat(fields().get("latency_percentiles_usec_set")).matches("p50=\\d+\\.\\d{3},p99\\.99=.*,p100=.*");
        commands.run("CONFIG", "SET", "latency-tracking", "no");
        assertThat(commands.run("INFO", "latencystats")).isEqualTo("$16\r\n# Latencystats\r\n\r\n");
    }
}
