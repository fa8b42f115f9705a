package dev.torc.follow;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.follow.apply.DatabaseFollower;
import dev.torc.follow.apply.FollowStatus;
import dev.torc.follow.postgres.LocalPostgres;
import dev.torc.follow.postgres.PostgresSource;
import dev.torc.follow.rules.Rule;
import dev.torc.follow.rules.RulesFile;
import dev.torc.nodes.Cluster;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.peers.Programs;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.server.RunningServer;
import dev.torc.store.marks.Marks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plays the manual's rules with the real caches of Django, Rails and Laravel. Each script gets a port and a word. It
 * loads that word for each missing value of two users, and prints a line with each user's values. Its first load lasts
 * until its input ends.
 */
@Large
class FrameworkRulesTest {
    private static final Path MANUAL = Path.of("../../docs/database-rules.md");
    private static final int PATIENCE_MS = (int) TestCache.PATIENCE.toMillis();

    @TempDir
    private Path folder;

    @Test
    void django() throws Throwable {
        Programs.require(Path.of("/usr/lib/python3/dist-packages/django_redis"), "python3-django-redis");
        play("Django", "/usr/bin/python3", 3, """
                import sys
                from django.conf import settings
                settings.configure(CACHES={"default": {
                    "BACKEND": "django_redis.cache.RedisCache", "LOCATION": f"redis://127.0.0.1:{sys.argv[1]}/1"}})
                from django.core.cache import cache
                from django.template import Context, Engine
                word = sys.argv[2]
                card = Engine(builtins=["django.templatetags.cache"]).from_string(
                    "{% cache 600 card id email %}{{ word }}{% endcache %}")
                for id, email in (7, "Änn@X.org"), (8, "bo@x.org"):
                    print(cache.get_or_set(f"user:{id}", lambda: sys.stdin.read() + word, 600),
                          cache.get_or_set(f"login:{email.lower()}", word, 600),
                          card.render(Context({"id": id, "email": email, "word": word})))
                """);
    }

    @Nightly
    @Test
    void rails() throws Throwable {
        Programs.require("ruby", "ruby-activesupport");
        Programs.require(hasGem("activesupport") && hasGem("redis"), "ruby-activesupport or ruby-redis is missing");
        play("Rails", "ruby", 2, """
                require "active_support"
                require "active_support/core_ext"
                require "digest"
                cache = ActiveSupport::Cache.lookup_store(
                  :redis_cache_store, url: "redis://127.0.0.1:#{ARGV[0]}", namespace: "shop",
                  connect_timeout: 60, read_timeout: 60, write_timeout: 60)
                {7 => "Änn@X.org", 8 => "bo@x.org"}.each do |id, email|
                  keys = [["users", id], ["avatar", Digest::MD5.hexdigest(email.downcase)]]
                  puts keys.map { |key| cache.fetch(key) { $stdin.read + ARGV[1] } }.join(" ")
                end
                """);
    }

    private static boolean hasGem(String name) throws IOException, InterruptedException {
        return new ProcessBuilder("ruby", "-e", "gem '" + name + "'").start().waitFor() == 0;
    }

    @Nightly
    @Test
    void laravel() throws Throwable {
        Programs.require("php", "php-cli");
        Programs.require(Path.of("/usr/share/php/Illuminate/Cache"), "php-illuminate-cache");
        Programs.require(Path.of("/usr/share/php/Illuminate/Redis"), "php-illuminate-redis");
        play("Laravel", "php", 2, """
                <?php
                error_reporting(E_ALL & ~E_DEPRECATED);
                require 'Illuminate/Cache/autoload.php';
                require 'Illuminate/Redis/autoload.php';
                $redis = new Illuminate\\Redis\\RedisManager(null, 'phpredis', [
                    'options' => ['prefix' => 'laravel_database_'],
                    'cache' => ['host' => '127.0.0.1', 'port' => $argv[1], 'database' => 1]]);
                $cache = new Illuminate\\Cache\\Repository(new Illuminate\\Cache\\RedisStore($redis, 'laravel_cache', 'cache'));
                foreach ([7 => 'Änn@X.org', 8 => 'bo@x.org'] as $id => $email) {
                    echo $cache->remember("user.$id", 600, fn () => fgets(STDIN).$argv[2]), ' ',
                        $cache->remember('login.'.sha1($id.'|'.mb_strtolower($email)), 600, fn () => $argv[2]), "\\n";
                }
                """);
    }

    /** @param shield the line of settings that the manual shows beside the rules. Loads get more time here */
    private static RunningServer startServer(String shield) throws IOException {
        return new RunningServer(shield.replace("*", "* within 600000"));
    }

    private void play(String framework, String program, int values, String script) throws Throwable {
        Matcher manual = Pattern.compile("(?s)### " + framework + "\n.*?```yaml\n# (shield [^\n]+)\n(.*?)```")
                .matcher(Files.readString(MANUAL));
        assertThat(manual.find()).isTrue();
        List<Rule> rules = RulesFile.parse(MANUAL.toString(), manual.group(2));
        Files.writeString(folder.resolve("script"), script);
        LocalPostgres postgres = TestPostgres.empty();
        postgres.run("""
                CREATE TABLE users (id int PRIMARY KEY, email text, name text);
                ALTER TABLE users REPLICA IDENTITY FULL;
                INSERT INTO users VALUES (7, 'Änn@X.org', 'Ann'), (8, 'bo@x.org', 'Bo');
                CREATE PUBLICATION cached FOR TABLE users""");
        String name = framework.toLowerCase(Locale.ROOT);
        FollowStatus status = new FollowStatus(name);
        PostgresSource.Options options = new PostgresSource.Options(
                postgres.database(), List.of(), PostgresSource.slotOf(name), "cached", Duration.ZERO);
        try (RunningServer server = startServer(manual.group(1));
                DatabaseFollower _ = DatabaseFollower.start(
                        new PostgresSource(options, rules, status),
                        rules,
                        Cluster.at("127.0.0.1:" + server.server().port()),
                        status)) {
            int port = server.server().port();
            catchUp(port, status);
            assertThat(load(program, port, "first")).isEqualTo(lines(values, "first", "first"));

            postgres.run("UPDATE users SET name = 'Anne' WHERE id = 7");
            catchUp(port, status);
            assertThat(load(program, port, "second")).isEqualTo(lines(values, "second", "first"));

            postgres.run("TRUNCATE users");
            catchUp(port, status);
            assertThat(load(program, port, "third")).isEqualTo(lines(values, "third", "third"));

            postgres.run("INSERT INTO users VALUES (7, 'Änn@X.org', 'Ann')");
            catchUp(port, status);
            String late = load(program, port, "late", () -> {
                postgres.run("UPDATE users SET name = 'Anne' WHERE id = 7");
                catchUp(port, status);
            });
            assertThat(late).isEqualTo(lines(values, "late", "third"));
            assertThat(load(program, port, "fresh")).isEqualTo(late.replaceFirst("late", "fresh"));
        }
    }

    private static void catchUp(int port, FollowStatus status) throws IOException {
        long nowMs = System.currentTimeMillis();
        try (RespConnection connection = new RespConnection("127.0.0.1", port, PATIENCE_MS)) {
            await().atMost(TestCache.PATIENCE).pollInSameThread().until(() -> {
                RespReply reply = connection.expect("REGION", "MARKS", status.source());
                return Marks.parse(reply.items().get(2).text()).heardMs() > nowMs;
            });
        }
    }

    private static String lines(int values, String ofAnn, String ofBo) {
        return (ofAnn + " ").repeat(values).strip() + "\n"
                + (ofBo + " ").repeat(values).strip() + "\n";
    }

    private static String misses(int port) throws IOException {
        try (RespConnection connection = new RespConnection("127.0.0.1", port, PATIENCE_MS)) {
            return connection.expect("INFO", "stats").text().replaceFirst("(?s).*keyspace_misses:(\\d+).*", "$1");
        }
    }

    private String load(String program, int port, String word) throws Throwable {
        return load(program, port, word, () -> {});
    }

    /** @param meanwhile runs during the script's first load */
    private String load(String program, int port, String word, Executable meanwhile) throws Throwable {
        String missesBefore = misses(port);
        Path out = folder.resolve("out");
        Path err = folder.resolve("err");
        Process process = new ProcessBuilder(program, folder.resolve("script").toString(), "" + port, word)
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start();
        try {
            await().atMost(TestCache.PATIENCE)
                    .until(() -> !process.isAlive() || !misses(port).equals(missesBefore));
            meanwhile.execute();
            process.getOutputStream().close();
            assertThat(process.waitFor(PATIENCE_MS, TimeUnit.MILLISECONDS)).isTrue();
            assertThat(process.exitValue()).as(Files.readString(err, UTF_8)).isZero();
            return Files.readString(out);
        } finally {
            process.destroyForcibly();
        }
    }
}
