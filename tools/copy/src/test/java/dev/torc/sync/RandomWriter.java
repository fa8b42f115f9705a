package dev.torc.sync;

import dev.torc.peers.RedisServer;
import java.util.List;
import java.util.Random;

/** Sends random commands of all types, which change databases 0 to 2 of a server. */
final class RandomWriter {
    private static final int KEYS = 300;
    private static final String SCRIPT =
            "redis.call('incr', KEYS[1]); redis.call('sadd', KEYS[2], ARGV[1]); return redis.call('time')[1]";

    /** FLUSHALL aborts a snapshot and drops the replicas that wait for it, so FLUSHDB stands in while one runs. */
    private static final String FLUSH = """
            local isSaving = redis.call('info', 'persistence'):find('rdb_bgsave_in_progress:1')
            return redis.call(isSaving and 'flushdb' or 'flushall')
            """;

    private final RedisServer server;
    private final Random random;
    private boolean fieldsExpire;

    RandomWriter(RedisServer server, long seed) {
        this.server = server;
        this.random = new Random(seed);
    }

    /** Also lets fields of hashes expire, which needs Redis 8 or Valkey 9. */
    RandomWriter withFieldTimes() {
        fieldsExpire = true;
        return this;
    }

    private List<String> onFields(String value, String soon) {
        String field = "f" + random.nextInt(9);
        String time = random.nextBoolean() ? soon : soon + "0000000";
        return switch (random.nextInt(4)) {
            case 0 -> List.of("HPERSIST", key("hash"), "FIELDS", "1", field);
            case 1 -> List.of("HPEXPIRE", key("hash"), time, "FIELDS", "2", field, "g");
            default -> List.of("HSETEX", key("hash"), "PX", time, "FIELDS", "1", field, value);
        };
    }

    void write(int commands) {
        int sent = 0;
        for (int i = 0; i < commands; i++) {
            for (List<String> words : next()) {
                server.send(words.toArray(String[]::new));
                sent++;
            }
            if (sent >= 50 || i == commands - 1) {
                for (; sent > 0; sent--) {
                    Object ignored = server.reply();
                }
            }
        }
    }

    private String key(String kind) {
        return kind + ":" + random.nextInt(KEYS);
    }

    private List<List<String>> next() {
        String value = Integer.toString(random.nextInt(1_000));
        String soon = Integer.toString(1 + random.nextInt(2_000));
        if (fieldsExpire && random.nextInt(8) == 0) {
            return List.of(onFields(value, soon));
        }
        List<String> command = switch (random.nextInt(34)) {
            case 0 -> List.of("SET", key("string"), value);
            case 1 -> List.of("SET", key("string"), value, "PX", soon);
            case 2 -> List.of("INCR", key("number"));
            case 3 -> List.of("PEXPIRE", key("number"), soon);
            case 4 -> List.of("PERSIST", key("number"));
            case 5 -> List.of("APPEND", key("string"), value);
            case 6 -> List.of("RPUSH", key("list"), value, soon);
            case 7 -> List.of("LPOP", key("list"));
            case 8 -> List.of("LMOVE", key("list"), key("list"), "LEFT", "RIGHT");
            case 9 -> List.of("SADD", key("set"), value);
            case 10 -> List.of("SPOP", key("set"));
            case 11 -> List.of("SUNIONSTORE", key("set"), key("set"), key("set"));
            case 12 -> List.of("HSET", key("hash"), "f" + random.nextInt(9), value);
            case 13 -> List.of("HINCRBY", key("hash"), "count", value);
            case 14 -> List.of("HDEL", key("hash"), "f" + random.nextInt(9));
            case 15 -> List.of("ZADD", key("sorted"), value + ".5", value);
            case 16 -> List.of("ZINCRBY", key("sorted"), "0.1", value);
            case 17 -> List.of("ZUNIONSTORE", key("sorted"), "2", key("sorted"), key("sorted"));
            case 18 -> List.of("ZPOPMIN", key("sorted"));
            case 19 -> List.of("XADD", key("stream"), "MAXLEN", "9", "*", "f", value);
            case 20 -> List.of("XGROUP", "CREATE", key("stream"), "g", "0", "MKSTREAM");
            case 21 -> List.of("XREADGROUP", "GROUP", "g", "c", "COUNT", "1", "STREAMS", key("stream"), ">");
            case 22 -> List.of("DEL", key("string"), key("list"), key("set"));
            case 23 -> List.of("RENAME", key("string"), key("string"));
            case 24 -> List.of("COPY", key("hash"), key("hash"), "DB", "1", "REPLACE");
            case 25 -> List.of("MOVE", key("string"), "1");
            case 26 -> List.of("MSET", key("string"), value, key("string"), soon);
            case 27 -> List.of("EVAL", SCRIPT, "2", key("number"), key("set"), value);
            case 28 -> List.of("GETEX", key("string"), "PX", soon);
            case 29 -> List.of("SORT", key("list"), "STORE", key("list"));
            case 30 -> List.of("PFADD", key("log"), value);
            case 31 -> List.of("SELECT", Integer.toString(random.nextInt(3)));
            case 32 -> rare();
            default -> List.of("MULTI");
        };
        return command.getFirst().equals("MULTI")
                ? List.of(
                        command,
                        List.of("INCR", key("number")),
                        List.of("RPUSH", key("list"), value),
                        List.of("PEXPIRE", key("number"), soon),
                        List.of("EXEC"))
                : List.of(command);
    }

    private List<String> rare() {
        return switch (random.nextInt(100)) {
            case 0 -> List.of("EVAL", FLUSH, "0");
            case 1, 2 -> List.of("FLUSHDB");
            case 3, 4, 5 -> List.of("SWAPDB", "0", "2");
            default -> List.of("PUBLISH", "channel", "message");
        };
    }
}
