package dev.torc.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.RedisServer;
import java.nio.file.Path;

/** Runs scripts here and in redis-server, and compares the replies. */
final class Peers implements AutoCloseable {
    /**
     * Makes one text of any values: tables in the order of {@code pairs}, numbers with all digits. It stands in front
     * of each script, on its first line.
     */
    private static final String SHOW = """
            local function show(...)
             local seen = {}
             local function one(v)
              if type(v) == 'table' then
               if seen[v] then return 'again' end
               seen[v] = true
               local r = {}
               for k, x in pairs(v) do r[#r + 1] = '[' .. one(k) .. ']=' .. one(x) end
               return '{' .. table.concat(r, ',') .. '}'
              end
              if type(v) == 'number' then return string.format('%.17g', v) end
              if type(v) == 'string' then return string.format('%q', v) end
              if type(v) == 'function' or type(v) == 'thread' then return type(v) end
              return tostring(v)
             end
             local r = {}
             for i = 1, select('#', ...) do r[i] = one((select(i, ...))) end
             return table.concat(r, ' ')
            end\s""".replace("\n", "");

    private final RedisServer server;
    private final Sandbox sandbox = new Sandbox();

    Peers(Path directory) {
        server = RedisServer.startNewer(directory, "--save", "");
    }

    /** @param script may call {@code show} with what it wants to have compared */
    void compare(String script) {
        assertThat(sandbox.run(SHOW + script)).as(script).isEqualTo(redis(SHOW + script));
    }

    private String redis(String script) {
        return server.text("EVAL", script, "0")
                .replaceFirst(" script: [0-9a-f]{40}, on @?user_script:(\\d+)\\.$", " @$1");
    }

    @Override
    public void close() {
        server.close();
    }
}
