import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.StringJoiner;
import java.util.UUID;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.RedisTemplate;
import org.springframework.data.redis.serializer.RedisSerializer;
import org.springframework.session.Session;
import org.springframework.session.SessionRepository;
import org.springframework.session.data.redis.RedisSessionRepository;

/**
 * Saves one session per line of JSON on standard input, with Spring Session's default repository and serializer, and
 * prints the stored fields in hexadecimal. The argument is the server's port.
 */
public final class SessionWriter {
    private SessionWriter() {}

    public static void main(String[] arguments) throws IOException {
        LettuceConnectionFactory factory = new LettuceConnectionFactory("127.0.0.1", Integer.parseInt(arguments[0]));
        factory.afterPropertiesSet();
        RedisTemplate<String, Object> template = new RedisTemplate<>();
        template.setKeySerializer(RedisSerializer.string());
        template.setHashKeySerializer(RedisSerializer.string());
        template.setConnectionFactory(factory);
        template.afterPropertiesSet();
        RedisSessionRepository sessions = new RedisSessionRepository(template);
        ObjectMapper json = new ObjectMapper();
        try (BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
                RedisConnection connection = factory.getConnection()) {
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                String key = "spring:session:sessions:" + save(sessions, json.readValue(line, Map.class));
                print(connection.hashCommands().hGetAll(key.getBytes(StandardCharsets.UTF_8)));
            }
        } finally {
            factory.destroy();
        }
    }

    private static <S extends Session> String save(SessionRepository<S> sessions, Object record) {
        S session = sessions.createSession();
        session.setAttribute("csrfToken", UUID.randomUUID().toString());
        session.setAttribute("lastViewed", record);
        sessions.save(session);
        return session.getId();
    }

    private static void print(Map<byte[], byte[]> hash) {
        HexFormat hex = HexFormat.of();
        StringJoiner line = new StringJoiner(" ").add("hash");
        hash.forEach((name, value) -> line.add(hex.formatHex(name)).add(hex.formatHex(value)));
        System.out.println(line);
    }
}
