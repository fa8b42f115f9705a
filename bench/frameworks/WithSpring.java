import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import org.springframework.cache.Cache;
import org.springframework.data.redis.cache.RedisCacheConfiguration;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

/** Spring's RedisCacheManager: threads that share Lettuce's connection. They call the cache as {@code @Cacheable} does. */
final class WithSpring {
    private static volatile Duration ttl = Duration.ZERO;

    public static void main(String[] args) throws IOException {
        LettuceConnectionFactory connections = new LettuceConnectionFactory("127.0.0.1", Integer.parseInt(args[0]));
        connections.start();
        Cache products = RedisCacheManager.builder(connections)
                .cacheDefaults(RedisCacheConfiguration.defaultCacheConfig().entryTtl((_, _) -> ttl))
                .build()
                .getCache("products");
        try (ServerSocket listener = new ServerSocket(0, 256, InetAddress.getByName("127.0.0.1"))) {
            System.out.println(listener.getLocalPort());
            while (true) {
                Socket caller = listener.accept();
                Thread.ofPlatform().start(() -> work(products, caller));
            }
        }
    }

    private static void work(Cache products, Socket caller) {
        try (caller) {
            BufferedReader in = new BufferedReader(new InputStreamReader(caller.getInputStream()));
            PrintWriter out = new PrintWriter(caller.getOutputStream(), true);
            for (String request = in.readLine(); request != null; request = in.readLine()) {
                String[] words = request.split(" ");
                if (words[0].equals("get")) {
                    ttl = Duration.ofSeconds(Long.parseLong(words[2]));
                    out.println("value " + get(products, words[1], in, out));
                } else if (words[0].equals("put")) {
                    products.put(words[1], words[2]); // as @CachePut does
                    out.println("stored");
                } else {
                    products.evictIfPresent(words[1]);
                    out.println("deleted");
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String get(Cache products, String id, BufferedReader in, PrintWriter out) throws IOException {
        String value = products.get(id, String.class);
        if (value == null) {
            out.println("load");
            value = in.readLine();
            if (!value.isEmpty()) {
                products.put(id, value);
            }
        }
        return value;
    }
}
