package dev.torc.script;

import dev.torc.script.interpreter.Chunk;
import dev.torc.script.library.Libraries;
import dev.torc.script.value.Budget;
import dev.torc.script.value.LuaFunction;
import dev.torc.script.value.LuaNumber;
import dev.torc.script.value.LuaState;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.LuaTable;
import dev.torc.script.value.RandomNumbers;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Measures the processor time of scripts, without the commands that they call. Prints the median of some rounds.
 * Arguments: names of scripts; none for all.
 */
final class ScriptBenchmark {
    private static final int ROUNDS = 15;
    private static final long ROUND_NANOS = 200_000_000;

    private static final Map<String, String> SCRIPTS = new LinkedHashMap<>();

    static {
        SCRIPTS.put("return 1", "return 1");
        SCRIPTS.put("lock release", """
                if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) else return 0 end""");
        SCRIPTS.put("reentrant lock release", """
                if (redis.call('hexists', KEYS[1], ARGV[3]) == 0) then return nil end
                local counter = redis.call('hincrby', KEYS[1], ARGV[3], -1)
                if (counter > 0) then
                  redis.call('pexpire', KEYS[1], ARGV[2])
                  return 0
                else
                  redis.call('del', KEYS[1])
                  redis.call('publish', KEYS[2], ARGV[1])
                  return 1
                end""");
        SCRIPTS.put("rate limiter", """
                local now = tonumber(ARGV[1])
                local window = tonumber(ARGV[2])
                local limit = tonumber(ARGV[3])
                redis.call('zremrangebyscore', KEYS[1], '-inf', now - window)
                local count = redis.call('zcard', KEYS[1])
                if count < limit then
                  redis.call('zadd', KEYS[1], now, now .. ':' .. count)
                  redis.call('pexpire', KEYS[1], window)
                  return {1, limit - count - 1}
                end
                return {0, 0}""");
        SCRIPTS.put("100,000 writes to a list", "local t = {} for i = 1, 100000 do t[i] = i end return #t");
        SCRIPTS.put("50,000 writes and reads", """
                local t = {} local s = 0
                for i = 1, 50000 do t[i] = i * 2 end
                for i = 1, 50000 do s = s + t[i] end
                return s""");
        SCRIPTS.put("100,000 fields", """
                local t = {a = 1, b = 2, c = 3} local s = 0
                for i = 1, 50000 do t.a = i s = s + t.b end
                return s""");
        SCRIPTS.put("fib(24)", """
                local function fib(n) if n < 2 then return n end return fib(n - 1) + fib(n - 2) end
                return fib(24)""");
        SCRIPTS.put("10,000 strings", """
                local t = {}
                for i = 1, 10000 do t[#t + 1] = 'key:' .. i end
                return #table.concat(t, ',')""");
        SCRIPTS.put("10,000 pairs", """
                local t = {} for i = 1, 10000 do t['k' .. i % 100] = i end
                local n = 0
                for i = 1, 100 do for k, v in pairs(t) do n = n + v end end
                return n""");
    }

    private ScriptBenchmark() {}

    public static void main(String[] names) {
        SCRIPTS.forEach((name, script) -> {
            if (names.length == 0 || Arrays.asList(names).contains(name)) {
                System.out.printf("%-28s %12.3f µs%n", name, measure(script));
            }
        });
    }

    private static double measure(String script) {
        LuaState lua = new LuaState(Budget.UNLIMITED);
        LuaTable globals = Libraries.install(lua, new RandomNumbers(1));
        LuaTable redis = new LuaTable();
        redis.set("call", new Call());
        globals.set("redis", redis);
        globals.set("KEYS", list(lua, "lock", "channel"));
        globals.set("ARGV", list(lua, "1700000000000", "30000", "100"));
        LuaFunction function =
                Chunk.compile("user_script", LuaString.of(script)).function(globals);
        double[] micros = new double[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            long start = processorNanos();
            long calls = 0;
            long elapsed = 0;
            while (elapsed < ROUND_NANOS) {
                for (int i = 0; i < 10; i++) {
                    lua.call(function);
                }
                calls += 10;
                elapsed = processorNanos() - start;
            }
            micros[round] = elapsed / 1e3 / calls;
        }
        Arrays.sort(micros);
        return micros[ROUNDS / 2];
    }

    private static long processorNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    private static LuaTable list(LuaState lua, String... texts) {
        LuaTable table = new LuaTable(lua);
        for (int i = 0; i < texts.length; i++) {
            table.set(i + 1, LuaString.of(texts[i]));
        }
        return table;
    }

    /** Stands for {@code redis.call}, and answers with a number. */
    private static final class Call extends LuaFunction {
        @Override
        public @Nullable Object invoke(LuaState lua, @Nullable Object[] args) {
            return LuaNumber.of(args.length);
        }

        @Override
        public @Nullable Object call(LuaState lua, @Nullable Object first, @Nullable Object second) {
            return LuaNumber.of(2);
        }
    }
}
