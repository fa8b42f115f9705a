package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.RedisTemplate;
import org.springframework.data.redis.listener.ChannelTopic;
import org.springframework.data.redis.listener.PatternTopic;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;
import org.springframework.data.redis.serializer.RedisSerializer;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.data.redis.RedisIndexedSessionRepository;
import org.springframework.session.data.redis.RedisIndexedSessionRepository.RedisSession;
import org.springframework.session.data.redis.config.ConfigureNotifyKeyspaceEventsAction;
import org.springframework.session.events.AbstractSessionEvent;

/** Spring Session's indexed repository, wired as {@code @EnableRedisIndexedHttpSession} does it. */
final class SpringSessions implements AutoCloseable {
    private final LettuceConnectionFactory connections;
    private final RedisIndexedSessionRepository sessions;
    private final RedisMessageListenerContainer listeners = new RedisMessageListenerContainer();
    private final Set<String> events = ConcurrentHashMap.newKeySet();

    SpringSessions(int port, int database) {
        this(port, database, "");
    }

    SpringSessions(int port, int database, String password) {
        RedisStandaloneConfiguration server = new RedisStandaloneConfiguration(TestCluster.HOST, port);
        server.setPassword(password);
        server.setDatabase(database);
        connections = new LettuceConnectionFactory(server);
        connections.afterPropertiesSet();
        try (RedisConnection connection = connections.getConnection()) {
            new ConfigureNotifyKeyspaceEventsAction().configure(connection);
        }
        RedisTemplate<String, Object> template = new RedisTemplate<>();
        template.setKeySerializer(RedisSerializer.string());
        template.setHashKeySerializer(RedisSerializer.string());
        template.setConnectionFactory(connections);
        template.afterPropertiesSet();
        sessions = new RedisIndexedSessionRepository(template);
        sessions.setDatabase(database);
        sessions.setApplicationEventPublisher(event ->
                events.add(event.getClass().getSimpleName() + " " + ((AbstractSessionEvent) event).getSessionId()));
        listeners.setConnectionFactory(connections);
        listeners.addMessageListener(
                sessions,
                List.of(
                        new ChannelTopic(sessions.getSessionDeletedChannel()),
                        new ChannelTopic(sessions.getSessionExpiredChannel()),
                        new PatternTopic(sessions.getSessionCreatedChannelPrefix() + "*")));
        listeners.afterPropertiesSet();
        listeners.start();
    }

    /** Logs a user in, which gives the session a new id. Returns that. */
    String logIn(String user, Duration timeout) {
        RedisSession session = sessions.createSession();
        sessions.save(session);
        awaitEvent("SessionCreatedEvent " + session.getId());
        session.changeSessionId();
        session.setAttribute(FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME, user);
        session.setMaxInactiveInterval(timeout);
        sessions.save(session);
        return session.getId();
    }

    /** Ends a session that the user must have. */
    void logOut(String user, String id) {
        assertThat(sessions.findByPrincipalName(user)).containsOnlyKeys(id);
        sessions.deleteById(id);
        awaitEvent("SessionDeletedEvent " + id);
        assertThat(sessions.findByPrincipalName(user)).isEmpty();
    }

    void awaitEvent(String event) {
        TestCluster.await(event).until(() -> events.contains(event));
    }

    @Override
    public void close() {
        listeners.stop();
        connections.destroy();
    }
}
