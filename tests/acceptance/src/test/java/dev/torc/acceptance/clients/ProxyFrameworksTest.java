package dev.torc.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Large;
import dev.torc.peers.Programs;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.proxy.ProxyServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Unchanged frameworks use a proxy with split-multi in front of two shards. */
@Large
@Timeout(300)
class ProxyFrameworksTest {
    private static ThreeNodes nodes;
    private static ProxyServer proxy;

    /** Has the option split-multi. */
    private static ProxyServer splitting;

    @TempDir
    private Path folder;

    @BeforeAll
    static void start() throws IOException {
        nodes = new ThreeNodes("maxmemory-policy volatile-cache");
        proxy = TestProxies.asking(nodes.port(0), 0, false);
        splitting = TestProxies.asking(nodes.port(0), 0, true);
    }

    @AfterAll
    static void stop() {
        proxy.close();
        splitting.close();
        nodes.close();
    }

    /** Runs a program with the proxy's port as its argument, and returns what it printed. */
    private List<String> run(String interpreter, Path program) throws Exception {
        Path output = folder.resolve("output");
        Process process = new ProcessBuilder(interpreter, program.toString(), Integer.toString(proxy.port()))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(200, TimeUnit.SECONDS)).isTrue();
            return Files.readAllLines(output);
        } finally {
            process.destroyForcibly();
        }
    }

    private List<String> run(String interpreter, String program) throws Exception {
        return run(interpreter, Files.writeString(folder.resolve("program"), program));
    }

    private List<String> runPhp(String library, String debianPackage, String program) throws Exception {
        Programs.require("php", "php-cli");
        Programs.require(Path.of("/usr/share/php", library), debianPackage);
        return run("php", "<?php error_reporting(E_ALL & ~E_DEPRECATED); require '" + library + "';\n" + program);
    }

    private List<String> runSymfony(String program) throws Exception {
        return runPhp("Symfony/Component/Cache/autoload.php", "php-symfony-cache", """
                use Symfony\\Component\\Cache\\Adapter\\{RedisAdapter, RedisTagAwareAdapter};
                $redis = RedisAdapter::createConnection("redis://127.0.0.1:$argv[1]");
                function hits($cache, $keys) {
                    return count(array_filter(iterator_to_array($cache->getItems($keys)), fn ($item) => $item->isHit()));
                }
                """ + program);
    }

    @Test
    void symfonyClearsAllItems() throws Exception {
        assertThat(runSymfony("""
                $cache = new RedisAdapter($redis, 'cleared');
                $keys = array_map(fn ($i) => "item$i", range(1, 8000));
                foreach ($cache->getItems($keys) as $item) $cache->saveDeferred($item->set(1));
                $cache->commit();
                echo hits($cache, $keys), "\\n", var_export($cache->clear(), true), "\\n", hits($cache, $keys);
                """)).containsExactly("8000", "true", "0");
    }

    @Test
    void symfonyStoresItemsWithTagsAndInvalidatesThem() throws Exception {
        assertThat(runSymfony("""
                $cache = new RedisTagAwareAdapter($redis, 'tagged');
                $keys = array_map(fn ($i) => "item$i", range(1, 100));
                foreach ($keys as $i => $key) $cache->save($cache->getItem($key)->set(1)->tag($i < 30 ? 'few' : 'many'));
                echo hits($cache, $keys), "\\n", var_export($cache->invalidateTags(['few']), true), "\\n",
                    hits($cache, $keys);
                """)).containsExactly("100", "true", "70");
    }

    @Test
    void laravelPutsMany() throws Exception {
        Programs.require(Path.of("/usr/share/php/Illuminate/Redis"), "php-illuminate-redis");
        assertThat(runPhp("Illuminate/Cache/autoload.php", "php-illuminate-cache", """
                require 'Illuminate/Redis/autoload.php';
                $redis = new Illuminate\\Redis\\RedisManager(null, 'phpredis', [
                    'default' => ['host' => '127.0.0.1', 'port' => $argv[1]]]);
                $cache = new Illuminate\\Cache\\Repository(new Illuminate\\Cache\\RedisStore($redis, 'laravel'));
                $values = [];
                foreach (range(1, 100) as $i) $values["key$i"] = "value$i";
                var_export($cache->putMany($values, 600) && $cache->many(array_keys($values)) === $values);
                """))
                .containsExactly("true");
    }

    @Test
    void djangoSetsMany() throws Exception {
        Programs.require(Path.of("/usr/lib/python3/dist-packages/django_redis"), "python3-django-redis");
        assertThat(run("/usr/bin/python3", """
                import sys
                from django.conf import settings
                settings.configure(CACHES={"default": {
                    "BACKEND": "django_redis.cache.RedisCache", "LOCATION": f"redis://127.0.0.1:{sys.argv[1]}"}})
                from django.core.cache import cache
                values = {f"django{i}": i for i in range(100)}
                cache.set_many(values, 600)
                print(cache.get_many(values) == values, cache.delete_pattern("django*"), len(cache.get_many(values)))
                """)).containsExactly("True 100 0");
    }

    @Test
    void keyvSetsManyAndNodeRedis4ScansThem() throws Exception {
        assertThat(run("node", NpmFolder.installed().resolve("keys.js")))
                .containsExactly("stored: 5000", "scanned: 5000, ended: true");
    }

    private static List<RespReply> transaction(int port, String... commands) throws IOException {
        try (RespConnection client = new RespConnection("127.0.0.1", port)) {
            return client.callAll(Stream.of(Stream.of("MULTI"), Stream.of(commands), Stream.of("EXEC"))
                    .flatMap(part -> part)
                    .map(command -> List.of(command.split(" ")))
                    .toList());
        }
    }

    @Test
    void splitTransactionRepliesInTheOrderOfItsCommands() throws IOException {
        List<RespReply> replies =
                transaction(splitting.port(), "SET a 1", "SET b 5", "INCR a", "LPUSH b x", "INCR b", "MGET a {a}x");

        assertThat(replies.getLast().wire())
                .matches("\\*6\r\n\\+OK\r\n\\+OK\r\n:2\r\n-WRONGTYPE .*\r\n:6\r\n\\*2\r\n\\$1\r\n2\r\n\\$-1\r\n");
    }

    @Test
    void transactionIsNotSplitIfItsCommandsDependOnEachOther() throws IOException {
        try (RespConnection node = new RespConnection("127.0.0.1", nodes.port(0))) {
            node.expect("ACL", "SETUSER", "default", "-setex");
            RespReply reply = transaction(splitting.port(), "SETEX c 100 1", "SET d 1", "PUBLISH done 1")
                    .getLast();
            node.expect("ACL", "SETUSER", "default", "+setex");

            assertThat(reply.text()).startsWith("EXECABORT");
        }
        assertThat(transaction(splitting.port(), "SET c 1", "RENAME c d")
                        .getLast()
                        .text())
                .startsWith("CROSSSLOT");
        assertThat(transaction(splitting.port(), "EXISTS c d").getLast().wire()).isEqualTo("*1\r\n:0\r\n");
    }

    @Test
    void partThatANodeRefusesIsReported() throws IOException {
        try (RespConnection node = new RespConnection("127.0.0.1", nodes.port(0))) {
            node.expect("ACL", "SETUSER", "default", "-setex");
            RespReply reply =
                    transaction(splitting.port(), "SETEX e 100 1", "SET f 1").getLast();
            node.expect("ACL", "SETUSER", "default", "+setex");

            assertThat(reply.text()).startsWith("PARTIAL 1 of 2 parts failed, the others were executed: EXECABORT");
        }
    }

    @Test
    void infoTellsThePolicyThatSparesTheFewestKeys() throws IOException {
        try (ProxyServer other = nodes.proxy();
                RespConnection client = new RespConnection("127.0.0.1", other.port());
                RespConnection node = new RespConnection("127.0.0.1", nodes.port(1))) {
            awaitPolicy(client, "volatile-cache");
            try {
                node.expect("CONFIG", "SET", "maxmemory-policy", "allkeys-lfu");
                awaitPolicy(client, "allkeys-lfu");
                node.expect("CONFIG", "SET", "maxmemory-policy", "volatile-lru");
                awaitPolicy(client, "volatile-cache");
            } finally {
                node.expect("CONFIG", "SET", "maxmemory-policy", "volatile-cache");
            }
        }
    }

    private static void awaitPolicy(RespConnection client, String policy) {
        await().atMost(Duration.ofMinutes(1))
                .until(() -> client.expect("INFO").text().contains("maxmemory_policy:" + policy));
    }
}
