package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/**
 * Random commands that fill keys of all types, change parts of them, and end them in every way: by tags, patterns,
 * expiry of keys and fields, FLUSHDB and SWAPDB.
 */
public final class RandomLives {
    private static final int KEYS = 40;
    private static final int TAGS = 12;
    private static final int SHORT_MS = 30;
    private static final String TYPES = "alshezx";

    /** Describes all keys, with a stream's groups. KEYS may name a hash whose fields have all expired. */
    private static final String EVERYTHING = "eval \"local all = {} for db = 0, tonumber(ARGV[1]) - 1 do "
            + "if db > 0 then redis.call('select', db) end "
            + "for _, k in ipairs(redis.call('keys', '?:*')) do local t = redis.call('type', k).ok local v = '' "
            + "if t == 'string' then v = redis.sha1hex(redis.call('get', k)) "
            + "elseif t == 'list' then v = redis.call('lrange', k, 0, -1) "
            + "elseif t == 'set' then v = redis.call('smembers', k) table.sort(v) "
            + "elseif t == 'hash' then v = redis.call('hgetall', k) table.sort(v) "
            + "elseif t == 'zset' then v = redis.call('zrange', k, 0, -1, 'withscores') "
            + "elseif t == 'stream' then local p = redis.pcall('xpending', k, 'g') "
            + "v = {redis.call('xrange', k, '-', '+'), redis.call('xinfo', 'groups', k), p.err or p} end "
            + "if t ~= 'none' then all[#all + 1] = db .. ' ' .. k .. ' ' .. redis.sha1hex(cjson.encode(v)) .. ' ' "
            + ".. redis.call('pexpiretime', k) .. ' ' .. redis.call('torc', 'tags', k) end end end "
            + "table.sort(all) return table.concat(all, '\\\\n')\" 0 ";

    private final Random random;
    private final int databases;

    /** @param databases number of databases to use, 1 or 2 */
    public RandomLives(Random random, int databases) {
        this.random = random;
        this.databases = databases;
    }

    /** Returns a line for each key. The client must be in database 0. */
    public String everything(TestClient client) throws IOException {
        String all = client.ask(EVERYTHING + databases);
        if (all.startsWith("-")) {
            throw new AssertionError(all);
        }
        return all;
    }

    /** Asserts that a server has the keys that {@link #everything} has described, and names those that differ. */
    public void assertHas(TestClient client, String expected, long seed) throws IOException {
        List<String> found = everything(client).lines().toList();
        List<String> wanted = expected.lines().toList();
        assertThat(found.stream().filter(line -> !wanted.contains(line)).toList())
                .as("keys that differ, seed " + seed)
                .isEqualTo(wanted.stream().filter(line -> !found.contains(line)).toList());
    }

    /** Sends commands, and leaves the client in database 0. */
    public void write(TestClient client, int commands) throws IOException {
        for (int i = 0; i < commands; i++) {
            String command = next();
            // A script drops the reply, which may have many parts.
            String reply = client.ask(
                    command.matches("(select|swapdb|flushdb|invalidate) ?.*")
                            ? command
                            : "eval \"local r = redis.pcall(unpack(ARGV)) return type(r) == 'table' and r.err or ''\" 0 "
                                    + command);
            if (reply.contains("internal error") || reply.startsWith("-")) {
                throw new AssertionError(command + ": " + reply);
            }
        }
        client.ask("select 0");
    }

    /** Waits until all short expiry times have passed and all patterns are done, so that no key dies any more. */
    public void settle(TestClient client) {
        long lastMs = System.currentTimeMillis() + SHORT_MS;
        await().pollInterval(Duration.ofMillis(10))
                .until(() -> System.currentTimeMillis() > lastMs
                        && client.ask("eval \"return #redis.call('invalidate', 'status')[4]\" 0")
                                .equals(":0"));
    }

    private String key(char type) {
        return type + ":" + random.nextInt(KEYS);
    }

    private String next() {
        char type = TYPES.charAt(random.nextInt(TYPES.length()));
        String key = key(type);
        int way = random.nextInt(1_000);
        if (way < 700) {
            return change(type, key);
        }
        if (way < 900) {
            return "tag " + key + " t" + random.nextInt(TAGS);
        }
        if (way < 920) {
            return "invalidate tag t" + random.nextInt(TAGS);
        }
        if (way < 950) {
            return "pexpire " + key + " " + (random.nextBoolean() ? 1 + random.nextInt(SHORT_MS) : 3_600_000);
        }
        if (way < 960) {
            return "del " + key;
        }
        if (way < 963) {
            return "invalidate match " + type + ":1*";
        }
        if (databases == 1) {
            return "persist " + key;
        }
        if (way < 985) {
            return random.nextBoolean() ? "rename " + key + " " + key(type) : "move " + key + " " + random.nextInt(2);
        }
        return way < 996 ? "select " + random.nextInt(2) : way < 999 ? "swapdb 0 1" : "flushdb";
    }

    private String change(char type, String key) {
        int n = random.nextInt(20);
        int way = random.nextInt(8);
        return switch (type) {
            case 'a' -> way < 6 ? "append " + key + " v" + n : "setrange " + key + " " + n + " r";
            case 'l' -> way < 6 ? (way < 4 ? "rpush " : "lpush ") + key + elements("") : "lpop " + key;
            case 's' -> way < 6 ? "sadd " + key + elements("") : "srem " + key + " e" + n;
            case 'h' -> way < 6 ? "hset " + key + elements(" v") : "hdel " + key + " e" + n;
            case 'e' ->
                way < 5
                        ? "hset " + key + elements(" v")
                        : "hpexpire " + key + " " + (1 + random.nextInt(SHORT_MS)) + " fields 2 e" + n + " e" + way;
            case 'z' -> way < 6 ? "zadd " + key + " " + n + " e" + random.nextInt(20) : "zpopmin " + key;
            default ->
                switch (way) {
                    case 0 -> "xgroup create " + key + " g 0 mkstream";
                    case 1 -> "xreadgroup group g c" + n % 3 + " count 2 streams " + key + " >";
                    case 2 -> "xgroup delconsumer " + key + " g c" + n % 3;
                    case 3 -> "xtrim " + key + " maxlen " + n;
                    default -> "xadd " + key + " * f" + n % 3 + " " + n;
                };
        };
    }

    /** Returns a few elements, or sometimes so many that the collection becomes a tree. */
    private String elements(String suffix) {
        int count = random.nextInt(30) == 0 ? 600 : 2;
        StringBuilder elements = new StringBuilder();
        for (int i = 0; i < count; i++) {
            elements.append(" e").append(random.nextInt(10 * count)).append(suffix);
        }
        return elements.toString();
    }
}
