package dev.torc.app;

import dev.torc.protocol.client.ErrorReplyException;
import dev.torc.protocol.client.RespClient;
import dev.torc.protocol.client.RespValue;
import dev.torc.transport.ClientSockets;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * The training run for the start-up cache. Starts the real server in this process, as {@code torc server} does, and
 * lets it do a server's work: answer, evict, write its journal and read it, save during requests, load. The JVM records
 * the loaded classes, the hot methods and their branches. At the end of the process it writes them to the file that
 * {@code -XX:AOTCacheOutput} names. A server with this cache compiles its hot code earlier and only once.
 *
 * <p>Exits with 0 only if the server answered everything and stopped. Otherwise the cache would record a failure.
 */
public final class TrainingRun {
    /** Time limit in seconds. Training takes about ten seconds, but much longer on a busy machine. */
    private static final int TIME_LIMIT_SECONDS = 300;

    /** Possible numbers of requests in a batch. Each is chosen equally often, so 1 is the most frequent. */
    private static final int[] PIPELINES = {1, 1, 1, 1, 1, 1, 1, 1, 16, 64};

    /** Possible sizes of a value in bytes, each chosen equally often. */
    private static final int[] VALUE_BYTES = {3, 20, 100, 100, 100, 1000};

    private static final int KEYS = 5_000;

    private static final int CLIENTS = 100;

    /**
     * Number of requests of each client. All together get the code that they use compiled; four times as many gain
     * nothing.
     */
    private static final int REQUESTS = 500;

    /** Number of keys to save and load. It gets all of that code compiled; four times as many gain nothing. */
    private static final int LOADED_KEYS = 50_000;

    /** Number of keys that are stored under each eviction policy in a round. Less than half of them fit. */
    private static final int EVICTED_KEYS = 4_000;

    private static final int EVICTION_ROUNDS = 3;

    private static final int LOADS = 2;

    /** Number of batches of requests on collections. */
    private static final int COLLECTION_PIPELINES = 2_500;

    private static final int COLLECTION_PIPELINE = 16;

    /** Number of elements of the largest collections, so that they become trees of several levels. */
    private static final int ELEMENTS = 50_000;

    private static final int JOBS = 3_000;

    /** A script as job queues have them. The first script of a server would otherwise wait for hundreds of classes. */
    private static final String JOB_SCRIPT = """
            local job = cjson.decode(ARGV[1])
            for _, step in ipairs(job.steps) do job.cost = math.max(job.cost, tonumber(step) * 2) end
            if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end
            return {redis.call('xadd', KEYS[2], 'maxlen', '~', 1000, '*', 'job', 'cost:' .. job.cost), #job.steps}
            """;

    private static final int EXIT_FAILED = 70;

    /** Name of the server's folder, below the working directory. The launcher removes it before each training. */
    private static final String DIRECTORY = "training";

    private final int port;

    /** A fixed seed: every training run sends the same requests. */
    private final Random random = new Random(1);

    private TrainingRun(int port) {
        this.port = port;
    }

    public static void main(String[] args) throws IOException {
        TorcCommand.line().getUsageMessage(); // puts help and the tools into the cache too
        int port = freePort();
        startDaemon("training-client", new TrainingRun(port)::visit);
        startDaemon("training-limit", () -> {
            sleepMillis(TimeUnit.SECONDS.toMillis(TIME_LIMIT_SECONDS));
            fail("not done within " + TIME_LIMIT_SECONDS + " s");
        });
        String settings =
                "--port " + port + " --bind 127.0.0.1 --appendonly yes --enable-debug-command local --dir " + DIRECTORY;
        Main.main((ServerCommand.NAME + " " + settings).split(" "));
    }

    private void visit() {
        try (RespClient client = connect()) {
            awaitLoaded(client);
            client.call("CONFIG", "SET", "save", ""); // on a busy machine, a snapshot would be due before BGSAVE
            evict(client);
            comeAndGo();
            fillCollections(client);
            workOffJobs(client);
            client.call("DEBUG", "LOADAOF");
            client.call("CONFIG", "SET", "appendonly", "no");
            client.call("DEBUG", "POPULATE", String.valueOf(LOADED_KEYS), "loaded", "100");
            client.call("BGSAVE");
            comeAndGo();
            for (int i = 0; i < LOADS; i++) {
                client.call("DEBUG", "RELOAD");
            }
            client.call("INFO");
            client.call("COMMAND", "COUNT");
            client.call("CONFIG", "GET", "maxmemory");
            client.send("SHUTDOWN", "NOSAVE");
            fail("SHUTDOWN was answered: " + client.receive());
        } catch (EOFException e) {
            // The server has ended as told.
        } catch (IOException e) {
            fail(e.toString());
        }
    }

    /**
     * Connects clients that ask something and leave. Without them, the code for closed connections would be compiled as
     * if it never ran.
     */
    private void comeAndGo() throws IOException {
        for (int i = 0; i < CLIENTS; i++) {
            try (RespClient client = connect()) {
                converse(client);
            }
        }
    }

    /**
     * Stores more than fits, under each family of policies. This comes first, because the JVM notes branches only until
     * it has compiled a method. A server's first eviction would otherwise discard the compiled code of all requests.
     */
    private void evict(RespClient client) throws IOException {
        client.call("CONFIG", "SET", "maxmemory", "512kb");
        for (int round = 0; round < EVICTION_ROUNDS; round++) {
            for (String policy : List.of("allkeys-lru", "allkeys-lfu", "allkeys-tinylfu")) {
                client.call("CONFIG", "SET", "maxmemory-policy", policy);
                for (int sent = 0; sent < EVICTED_KEYS; ) {
                    int pipeline = PIPELINES[random.nextInt(PIPELINES.length)];
                    for (int i = 0; i < pipeline; i++) {
                        client.send("SET", key(), value());
                        client.send(request());
                    }
                    receive(client, 2 * pipeline);
                    sent += pipeline;
                }
            }
        }
        client.call("CONFIG", "SET", "maxmemory", "1gb");
    }

    /** Connects, and retries until the server listens. The time limit ends the wait. */
    private RespClient connect() throws IOException {
        while (true) {
            try {
                Socket socket = ClientSockets.connect("127.0.0.1", port, null, 0, 0);
                return new RespClient(socket.getInputStream(), socket.getOutputStream(), socket);
            } catch (ConnectException notYet) {
                sleepMillis(5);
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

    private void converse(RespClient client) throws IOException {
        int sent = 0;
        while (sent < REQUESTS) {
            int pipeline = PIPELINES[random.nextInt(PIPELINES.length)];
            for (int i = 0; i < pipeline; i++) {
                client.send(request());
            }
            receive(client, pipeline);
            sent += pipeline;
        }
    }

    private static void receive(RespClient client, int replies) throws IOException {
        for (int i = 0; i < replies; i++) {
            RespValue reply = client.receive();
            if (reply.isError()) {
                throw new IOException("unexpected reply: " + reply);
            }
        }
    }

    /** Chooses a request. Commands have about the shares that are usual for caches. */
    private String[] request() {
        String key = key();
        return switch (random.nextInt(20)) {
            case 0, 1, 2, 3, 4, 5 -> command("SET", key, value());
            case 6 -> command("SET", key, value(), "EX", String.valueOf(1 + random.nextInt(1000)));
            case 7 -> command("EXPIRE", key, String.valueOf(1 + random.nextInt(100)));
            case 8 -> command("INCR", "counter:" + random.nextInt(KEYS / 10));
            case 9 -> command("DEL", key);
            case 10 -> command("EXISTS", key);
            case 11 -> command("TTL", key);
            case 12 -> command("MGET", key, key(), "absent");
            default -> command("GET", key);
        };
    }

    /** Adds jobs to a stream by a script, and takes them as a consumer group does. */
    private static void workOffJobs(RespClient client) throws IOException {
        String digest = client.call("SCRIPT", "LOAD", JOB_SCRIPT).text();
        client.call("XGROUP", "CREATE", "jobs", "workers", "$", "MKSTREAM");
        for (int i = 0; i < JOBS; i++) {
            String id = client.call("EVALSHA", digest, "2", "lock", "jobs", "{\"cost\":1,\"steps\":[1,2]}")
                    .items()
                    .getFirst()
                    .text();
            client.call("XREADGROUP", "GROUP", "workers", "one", "COUNT", "1", "STREAMS", "jobs", ">");
            client.call("XACK", "jobs", "workers", id);
        }
        client.call("FUNCTION", "LOAD", "#!lua name=jobs\nredis.register_function('f', function() return 1 end)");
        client.call("FCALL", "f", "0");
    }

    private void fillCollections(RespClient client) throws IOException {
        for (int i = 0; i < COLLECTION_PIPELINES; i++) {
            for (int request = 0; request < COLLECTION_PIPELINE; request++) {
                client.send(collectionRequest());
            }
            receive(client, COLLECTION_PIPELINE);
        }
        client.send("MULTI");
        client.send(collectionRequest());
        client.send(collectionRequest());
        client.send("EXEC");
        receive(client, 4);
    }

    /** Chooses a request for a collection: equally often a small one and the large one of its type. */
    private String[] collectionRequest() {
        boolean large = random.nextBoolean();
        String key = large ? "" : String.valueOf(random.nextInt(KEYS / 10));
        String element = "element:" + random.nextInt(large ? ELEMENTS : 100);
        return switch (random.nextInt(12)) {
            case 0, 1 -> command("SADD", "set" + key, element);
            case 2 -> command("SISMEMBER", "set" + key, element);
            case 3, 4 -> command("HSET", "hash" + key, element, value());
            case 5 -> command("HGET", "hash" + key, element);
            case 6, 7 -> command("ZADD", "scores" + key, String.valueOf(random.nextInt(ELEMENTS)), element);
            case 8 -> command("ZRANGE", "scores" + key, "0", "9");
            case 9, 10 -> command("LPUSH", "list" + key, element);
            default -> command("RPOP", "list" + key);
        };
    }

    /** Returns a short or a long key, with or without a hash tag, since their slots are computed in different ways. */
    private String key() {
        int number = random.nextInt(KEYS);
        return switch (number % 8) {
            case 0 -> "{user:" + number + "}:cart";
            case 1 -> "session:" + number + ":4f2a9c0e-77d1-4b6e-9a35-0c1d2e3f4a5b";
            case 2 -> "k" + number;
            default -> "key:" + number;
        };
    }

    /** Returns a value. Half of them repeat one letter, so that long ones can be compressed. */
    private String value() {
        int length = VALUE_BYTES[random.nextInt(VALUE_BYTES.length)];
        if (random.nextBoolean()) {
            return "x".repeat(length);
        }
        StringBuilder noise = new StringBuilder();
        while (noise.length() < length) {
            noise.append((char) (' ' + random.nextInt(95)));
        }
        return noise.toString();
    }

    private static String[] command(String... words) {
        return words;
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private static void startDaemon(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        thread.start();
    }

    private static void sleepMillis(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Ends the process at once, whatever the server is doing. No cache is written. */
    private static void fail(String why) {
        System.err.println("training: " + why);
        Runtime.getRuntime().halt(EXIT_FAILED);
    }
}
