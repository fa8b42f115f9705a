package dev.torc.app;

import dev.torc.app.logging.LogProvider;
import dev.torc.app.process.LocalPorts;
import dev.torc.app.warmup.Rehearsal;
import dev.torc.nodes.Work;
import dev.torc.protocol.client.ErrorReplyException;
import dev.torc.protocol.client.RespClient;
import dev.torc.transport.ClientSockets;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * The training run for the JVM's startup cache. It starts a real server in this process, and exercises requests,
 * eviction, the journal, saving and loading, plus {@link TrainingFailovers}. On exit the JVM writes the loaded classes
 * to {@code -XX:AOTCacheOutput}.
 *
 * <p>Exits with 0 only if everything succeeded, so that the cache never records a failure.
 */
public final class TrainingRun {
    /** Time limit in seconds. Training takes about a quarter of a minute, but much longer on a busy machine. */
    private static final int TIME_LIMIT_SECONDS = 600;

    /** Rounds of the rehearsal. */
    private static final int ROUNDS = 15;

    /** Number of keys to save and load: enough for each type in each size. */
    private static final int LOADED_KEYS = 10_000;

    private static final int FILLED_AT_ONCE = 500;

    /** Stores keys of all types and of many sizes, with numbers and with text, some of them with an expiry time. */
    private static final String FILL = """
            for i = tonumber(ARGV[1]), tonumber(ARGV[2]) do
              local key, kind, words = 'loaded:' .. i, i % 13, {}
              for n = 1, i % 401 == 0 and 700 or 1 + i % 7 do
                local number = (i * 7919 + n * 104729) % 10 ^ (1 + i % 11)
                if kind == 0 then words[#words + 1] = 'field' .. n end
                if kind == 1 then words[#words + 1] = number / (i % 2 == 0 and 1 or 7) end
                words[#words + 1] = i % 3 == 0 and number or string.rep(number .. 'x', 1 + i % 5)
              end
              if kind < 4 then
                redis.call(({'HSET', 'ZADD', 'RPUSH', 'SADD'})[kind + 1], key, unpack(words))
              elseif kind == 4 and i % 4 == 0 then
                for n = 1, #words do redis.call('XADD', key, '*', 'field', words[n]) end
              else
                redis.call('SET', key, string.rep(table.concat(words, ' '), i % 37 == 0 and 30 or 1))
              end
              if i % 5 == 0 then redis.call('EXPIRE', key, 86400) end
            end
            """;

    private static final Pattern SAVING = Pattern.compile("(_in_progress|_scheduled):1");

    private static final int EXIT_FAILED = 70;

    /** Name of the server's folder, below the working directory. The launcher removes it before each training. */
    private static final String DIRECTORY = "training";

    private final int port;

    private TrainingRun(int port) {
        this.port = port;
    }

    public static void main(String[] args) throws IOException {
        LogProvider.choose();
        TorcCommand.line().getUsageMessage(); // puts help and the tools into the cache too
        int port = LocalPorts.anyFree();
        Thread.ofPlatform().daemon().name("training-client").start(new TrainingRun(port)::visit);
        CompletableFuture.delayedExecutor(TIME_LIMIT_SECONDS, TimeUnit.SECONDS, Runnable::run)
                .execute(() -> fail("not done within " + TIME_LIMIT_SECONDS + " s"));
        String settings = "--port " + port
                + " --bind 127.0.0.1 --rehearsal no --appendonly no --enable-debug-command local --dir " + DIRECTORY;
        Main.main((ServerCommand.NAME + " " + settings).split(" "));
    }

    private void visit() {
        try (RespClient client = connect()) {
            awaitLoaded(client);
            client.call("CONFIG", "SET", "save", ""); // on a busy machine, a snapshot would be due before BGSAVE
            try (Rehearsal rehearsal = new Rehearsal(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))) {
                rehearsal.play(ROUNDS, () -> true);
            }
            client.call("CONFIG", "SET", "maxmemory", "1gb", "appendonly", "yes");
            awaitSaves(client);
            load(client);
            new TrainingFailovers(Path.of(DIRECTORY, "failovers")).play();
            client.call("INFO");
            client.call("COMMAND", "COUNT");
            client.call("CONFIG", "GET", "maxmemory");
            shutDown(client);
        } catch (IOException | InterruptedException | RuntimeException e) {
            fail(e.toString());
        }
    }

    private static void shutDown(RespClient client) throws IOException {
        try {
            fail("SHUTDOWN was answered: " + client.call("SHUTDOWN", "NOSAVE"));
        } catch (EOFException e) {
            // The server has ended as told.
        }
    }

    /** Has the server load keys of all types from its journal, from a base, and from a dump. */
    private static void load(RespClient client) throws IOException {
        for (int first = 0; first < LOADED_KEYS; first += FILLED_AT_ONCE) {
            client.call("EVAL", FILL, "0", String.valueOf(first), String.valueOf(first + FILLED_AT_ONCE - 1));
        }
        client.call("DEBUG", "LOADAOF");
        client.call("BGREWRITEAOF");
        awaitSaves(client);
        client.call("DEBUG", "LOADAOF");
        client.call("CONFIG", "SET", "appendonly", "no");
        client.call("SAVE");
        client.call("DEBUG", "RELOAD", "NOSAVE");
    }

    /** Connects, and retries until the server listens. The time limit ends the wait. */
    private RespClient connect() throws IOException {
        while (true) {
            try {
                Socket socket = ClientSockets.connect("127.0.0.1", port, null, 0, 0);
                return new RespClient(socket.getInputStream(), socket.getOutputStream(), socket);
            } catch (ConnectException notYet) {
                Work.pause(5, TimeUnit.MILLISECONDS);
            }
        }
    }

    private static void awaitLoaded(RespClient client) throws IOException {
        while (true) {
            try {
                client.call("PING");
                return;
            } catch (ErrorReplyException e) {
                if (!e.code().equals("LOADING")) {
                    throw e;
                }
            }
        }
    }

    private static void awaitSaves(RespClient client) throws IOException {
        while (SAVING.matcher(client.call("INFO", "persistence").text()).find()) {
            Work.pause(5, TimeUnit.MILLISECONDS);
        }
    }

    /** Ends the process at once, whatever the server is doing. No cache is written. */
    private static void fail(String why) {
        System.err.println("training: " + why);
        Runtime.getRuntime().halt(EXIT_FAILED);
    }
}
