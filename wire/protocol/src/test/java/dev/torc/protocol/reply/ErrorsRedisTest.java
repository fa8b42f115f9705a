package dev.torc.protocol.reply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the texts that several families of commands share with redis-server's. */
@Large
class ErrorsRedisTest {
    @TempDir
    static Path directory;

    private static RedisServer redis;

    @BeforeAll
    static void start() {
        redis = RedisServer.startNewer(directory, "--save", "");
        redis.command("SET", "string", "text");
        redis.command("SET", "max", "9223372036854775807");
        redis.command("RPUSH", "list", "x");
    }

    @AfterAll
    static void stop() {
        redis.close();
    }

    @Test
    void ofAnyCommand() {
        same(Errors.SYNTAX, "SET", "k", "v", "bogus");
        same(Errors.WRONG_TYPE, "GET", "list");
        same(Errors.NO_SUCH_KEY, "RENAME", "none", "other");
        same(Errors.NOT_AN_INTEGER, "INCR", "string");
        same(Errors.NOT_A_FLOAT, "INCRBYFLOAT", "max", "x");
        same(Errors.NOT_POSITIVE, "LPOP", "list", "-1");
        same(Errors.TIMEOUT_NOT_AN_INTEGER, "CLIENT", "PAUSE", "x");
        same(Errors.TIMEOUT_NEGATIVE, "CLIENT", "PAUSE", "-1");
    }

    @Test
    void ofTheConnectionGroup() {
        same(Errors.WRONG_PASSWORD, "AUTH", "nobody", "x");
        same(Errors.NO_PASSWORD_SET, "AUTH", "x");
        same(Errors.NO_PROTOCOL, "HELLO", "4");
        same(Errors.PROTOCOL_NOT_AN_INTEGER, "HELLO", "x");
        same(Errors.helloOption("bogus"), "HELLO", "3", "bogus");
        same(Errors.BAD_CLIENT_NAME, "CLIENT", "SETNAME", "a b");
        same(Errors.NO_SUCH_CLIENT, "CLIENT", "KILL", "1.2.3.4:5");
        same(Errors.BAD_PAUSE_MODE, "CLIENT", "PAUSE", "1", "bogus");
        same(Errors.DB_OUT_OF_RANGE, "SELECT", "99");
    }

    @Test
    void ofSeveralFamilies() {
        same(Errors.OVERFLOW, "INCR", "max");
        same(Errors.NAN_OR_INFINITY, "INCRBYFLOAT", "max", "inf");
        same(Errors.BAD_CURSOR, "SCAN", "x");
        same(Errors.SLOWLOG_COUNT, "SLOWLOG", "GET", "-2");
    }

    @Test
    void whatForbidsACommand() {
        redis.command("CONFIG", "SET", "maxmemory", "1");
        same(Errors.OUT_OF_MEMORY, "SET", "k", "v");
        redis.command("CONFIG", "SET", "maxmemory", "0");
        redis.command("CONFIG", "SET", "min-replicas-to-write", "1");
        same(Errors.NO_REPLICAS, "SET", "k", "v");
        redis.command("CONFIG", "SET", "min-replicas-to-write", "0");
        redis.command("ACL", "SETUSER", "limited", "on", ">pw", "+get", "+client", "~own:*");
        redis.command("AUTH", "limited", "pw");
        redis.command("RESET");
        redis.command("CONFIG", "SET", "requirepass", "secret");
        redis.command("RESET");
        same(Errors.NO_AUTH, "GET", "k");
        redis.command("AUTH", "secret");
        redis.command("CONFIG", "SET", "requirepass", "");
    }

    private static void same(ErrorReply error, String... command) {
        same(error.text(), command);
    }

    private static void same(String error, String... command) {
        assertThat(redis.command(command)).isEqualTo(new RedisServer.Failure(error));
    }
}
