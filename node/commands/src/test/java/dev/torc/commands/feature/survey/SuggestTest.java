package dev.torc.commands.feature.survey;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeProcess;
import dev.torc.peers.Large;
import dev.torc.protocol.kinds.Advice;
import dev.torc.protocol.kinds.KeyKind;
import dev.torc.protocol.kinds.KindCounter;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In the lines of requests, {@code |} parts them, and K stands for the key. */
class SuggestTest {
    private static final String LOAD = "get K | set K v ex 600";
    private static final String STAMPEDE = "get K | get K | get K | set K v ex 600 | set K v ex 600 | set K v ex 600";

    private final CommandFixture commands = new CommandFixture();

    SuggestTest() {
        commands.server().process(new FakeProcess());
    }

    @AfterEach
    void close() {
        commands.close();
    }

    private void play(String key, String line) {
        for (String request : line.split(" \\| ", -1)) {
            String[] words = Stream.of(request.split(" ", -1))
                    .map(word -> word.equals("K") ? key : word)
                    .toArray(String[]::new);
            assertThat(commands.run(words)).as(request).doesNotStartWith("-");
        }
    }

    private List<KeyKind> kinds() {
        return Objects.requireNonNull(LoadSurvey.of(commands.keyspace())).kinds(commands.nowMs());
    }

    private List<String> suggested() {
        return Advice.of(kinds()).suggestions().stream()
                .map(one -> one.command(""))
                .toList();
    }

    private List<String> reasons() {
        return Advice.of(kinds()).leftOut().stream().map(Advice.LeftOut::reason).toList();
    }

    private String reply() {
        return commands.run("shield", "suggest")
                .replaceAll("[$*]\\d+\r\n|(?m)^:", "")
                .replace("\r\n", " ")
                .strip();
    }

    @Test
    void loadedDocumentsAreSuggestedUnlessClientsChangeTheirParts() {
        for (int i = 0; i < 20; i++) {
            play("product:" + i, "json.get K | json.get K | json.set K $ {} ex 600 | json.set K $ {} ex 600");
            play("visits:" + i, "json.get K | json.set K $ [0] ex 600 | json.numincrby K $[0] 1");
        }

        assertThat(suggested()).singleElement().asString().contains("product:*");
    }

    @Test
    void aShortTrialIsCountedExactly() {
        for (int i = 0; i < 20; i++) {
            play("product:" + i, LOAD + " | get K");
        }
        play("product:100", STAMPEDE);
        play("product:101", "get K | del K");
        commands.advance(30);
        play("product:101", "set K old ex 600");
        play("price:1", LOAD);
        assertThat(reply())
                .isEqualTo("pattern product:* within 2000 strict 0 loads 24 duplicate-loads 2 late-sets 1"
                        + " longest-load-ms 30 estimated 0");
    }

    @ParameterizedTest
    @CsvSource({
        "get K | set K v ex 9 | del K | get K | set K v ex 9, 0, 0",
        "get K | del K | get K | set K v ex 9, 0, 0", // the first miss found no row
        "get K | del K | get K | set K v ex 9 | set K v ex 9, 0, 1",
        "get K | get K | set K v ex 9 | unlink K | set K v ex 9, 0, 1",
        "mget K other | getex K | setex K 9 v | mset K v, 1, 0",
        "get K | get K | set K v nx ex 9 | set K v nx ex 9, 1, 0",
        "exists K | get K | set K v ex 9 | set K v ex 9, 0, 0",
        "get K | select 1 | get K | set K v ex 9 | select 0 | set K v ex 9, 0, 0",
        "client no-touch on | get K | get K | set K v ex 9 | set K v ex 9, 0, 0"
    })
    void onlyCertainWasteIsCounted(String line, long duplicates, long late) {
        play("product:1", line);
        assertThat(kinds()).singleElement().satisfies(kind -> {
            assertThat(kind.count(KindCounter.DUPLICATE_LOADS)).isEqualTo(duplicates);
            assertThat(kind.count(KindCounter.LATE_SETS)).isEqualTo(late);
        });
    }

    @Test
    void onlyLoadsThatNoRuleWouldLearnGetAFixedWindow() {
        play("report:1", "get K | get K");
        commands.advance(33_200);
        play("report:1", "set K v ex 600 | set K v ex 600");
        assertThat(suggested()).containsExactly("torc shield 'report:*' --within 67s");
    }

    @ParameterizedTest
    @ValueSource(strings = {"set K v ex 600", "exists K | set K v ex 600"})
    void writersAndLoadsAfterExistsNeedNoOptions(String line) {
        for (int i = 0; i < 10; i++) {
            play("product:" + i, STAMPEDE);
        }
        play("product:100", line);
        assertThat(suggested()).containsExactly("torc shield 'product:*'");
    }

    @Test
    void springsCacheNeedsNoTtl() {
        play("products::17", "get K | get K | set K v | set K v");
        assertThat(suggested()).containsExactly("torc shield 'products::*'");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ":1:django.contrib.sessions.cachex8k2m1q0z7w3v5b9n4c6d8f0g2h4j6l8",
                "_session_id:2::7a1156131a6928cb0026877f8b749ac9",
                "spring:session:sessions:expires:123e4567-e89b-12d3-a456-426614174000",
                "sess:Xk3_9aQzLm0PvB7tYwE2rN5uHc8JdF1s",
                "PHPREDIS_SESSION:9f8e7d6c5b4a",
                "laravel_database_laravel_cache:Zq8LmX2vTb7NcR4kWy1HdP9sJf3GuA6eVo0BiK5t",
                "laravel_database_laravel_cache:5c1ab3f07e1d4c0a9b77d2e6f1a08c33:timer",
                "laravel_database_queues:default:notify",
                "sidekiq:batch:17",
                "celery-task-meta-123e4567-e89b-12d3-a456-426614174000",
                "bull:mail:17",
                "rack::attack:28391:req/ip:10.0.0.1",
                "rl:10.0.0.1",
                "rateLimit:17",
                "idempotency-key:17",
                "accessToken:17",
                "orderLock:17",
                "d41d8cd98f00b204e9800998ecf8427e"
            })
    void someNamesAreNeverSuggested(String key) {
        play(key, STAMPEDE);
        assertThat(suggested()).isEmpty();
        assertThat(reasons()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"block:17", "clock:17", "bulletin:17", "url:17", "cartoon:17"})
    void similarNamesAre(String key) {
        play(key, STAMPEDE);
        assertThat(suggested()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            set K v nx px 9000 | del K; taken by SET NX, like locks
            get K | set K v nx px 9000 | del K; taken by SET NX, like locks
            incr K | del K; changed in place, like counters
            get K | set K v ex 600 | getdel K; changed in place, like counters
            rpush K job | lpop K; not strings
            get K | set K v ex 600 | get K | set K w ex 600; written without a miss, like sessions
            """)
    void someUsesAreNeverSuggested(String line, String reason) {
        play("thing:100", STAMPEDE);
        for (int i = 0; i < 5; i++) {
            play("thing:" + i, line);
        }
        assertThat(suggested()).isEmpty();
        assertThat(reasons()).containsExactly(reason);
    }

    @Test
    void aPatternIsNarrowedToSpareLocks() {
        play("product:1", STAMPEDE);
        play("product:1:busy", "set K v nx px 9000 | del K");
        assertThat(suggested()).containsExactly("torc shield 'product:*[0-9]'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            hset K a b; not strings
            set K v; kept without a TTL, like data of their own
            """)
    void keysThatWereStoredLongAgoAreSparedToo(String line, String reason) {
        play("user:1:order:7", line + " | config resetstat");
        play("user:1", STAMPEDE);
        assertThat(suggested()).isEmpty();
        assertThat(reasons()).containsExactly("their pattern would cover user:*:order:*[0-9] (" + reason + ")");
    }

    @Test
    void namesThatDifferInTheirLastWordShareARule() {
        Stream.of("home", "about", "jobs", "press", "help", "terms", "news", "shop")
                .forEach(name -> play("page:" + name, LOAD));
        play("page:contact", STAMPEDE);
        play("front", STAMPEDE);
        assertThat(suggested()).containsExactly("torc shield front", "torc shield 'page:*'");

        play("page:draft:1", LOAD);
        assertThat(suggested()).containsExactly("torc shield front", "torc shield page:contact");
    }

    @Test
    void shieldedKeysAreSuggestedNoMore() {
        play("product:1", STAMPEDE + " | config set shield prod*");
        assertThat(reply()).isEmpty();
    }

    @Test
    @Large
    void hotKeysStandOutOfAFloodOfMisses() {
        int next = 0;
        for (int hot = 0; hot < 4; hot++) {
            for (int reader = 0; reader < 100; reader++) {
                for (int i = 0; i < 50; i++) {
                    commands.run("get", "row:" + next++);
                }
                commands.run("get", "hot:" + hot);
            }
            for (int reader = 0; reader < 100; reader++) {
                commands.run("set", "hot:" + hot, "v", "ex", "600");
            }
        }
        KeyKind hot = Advice.of(kinds()).suggestions().getFirst().keys();
        assertThat(hot.pattern()).isEqualTo("hot:*");
        assertThat(hot.count(KindCounter.SAMPLED)).isPositive();
        assertThat(hot.count(KindCounter.DUPLICATE_LOADS)).isBetween(250L, 396L);
    }

    @Test
    @Large
    void aBusyServerEstimatesItsLoadsAndIsExactAgainWhenItIsQuiet() {
        for (int i = 0; i < 20_000; i++) {
            commands.run("get", "row:" + i);
            commands.run("set", "row:" + i, "v", "ex", "600");
            commands.advance(i % 10 == 0 ? 1 : 0);
        }
        commands.advance(3_000);
        for (int i = 0; i < 50; i++) {
            play("product:" + i, STAMPEDE);
        }
        List<KeyKind> kinds = kinds();
        assertThat(kinds.getFirst().count(KindCounter.LOADS)).isBetween(16_000L, 24_000L);
        assertThat(kinds.getFirst().count(KindCounter.WRITES_WITHOUT_MISS)).isZero();
        assertThat(reply())
                .contains("product:*", "loads 150 duplicate-loads 100")
                .endsWith("estimated 0");
    }

    @Test
    void theSettingTurnsItOff() {
        play("product:1", STAMPEDE + " | config set hit-curve no");
        play("product:2", STAMPEDE);
        assertThat(reply()).startsWith("-ERR").contains("hit-curve");
        commands.run("config", "set", "hit-curve", "yes");
        assertThat(reply()).isEmpty();
        assertThat(commands.run("shield", "suggest", "all")).startsWith("-ERR syntax");
    }
}
