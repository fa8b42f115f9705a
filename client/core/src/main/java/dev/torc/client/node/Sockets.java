package dev.torc.client.node;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.ClientOptions.DisconnectedBehavior;
import io.lettuce.core.MaintNotificationsConfig;
import io.lettuce.core.RedisClient;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.NettyCustomizer;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelOption;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Lettuce and its threads, set up so that no connection waits out TCP's growing pauses on a silent network. */
final class Sockets implements AutoCloseable {
    /** How long TCP's handshake may take. Then a new attempt is faster than the system's next one. */
    private static final Duration DIAL = Duration.ofSeconds(1);

    /** How long a reply may take before its {@link Link} is closed, unless calls wait longer. */
    private static final Duration SILENCE = Duration.ofSeconds(5);

    private final ClientResources resources =
            ClientResources.builder().nettyCustomizer(new ResetOnClose()).build();
    private final RedisClient client = RedisClient.create(resources);

    /**
     * @param timeout time-out of calls
     * @param connectTimeout time-out for opening a connection, including the greeting
     */
    Sockets(Duration timeout, Duration connectTimeout) {
        ClientOptions.Builder options = ClientOptions.builder()
                .autoReconnect(false)
                .timeoutOptions(TimeoutOptions.enabled(Collections.max(List.of(timeout, SILENCE))))
                .disconnectedBehavior(DisconnectedBehavior.REJECT_COMMANDS)
                .socketOptions(SocketOptions.builder()
                        .connectTimeout(Collections.min(List.of(connectTimeout, DIAL)))
                        .build());
        try {
            NewerLettuce.set(options);
        } catch (LinkageError e) {
            // The application uses an older Lettuce, which does not support this option.
        }
        client.setOptions(options.build());
    }

    /** Sets an option that Lettuce 6 does not have. */
    private static final class NewerLettuce {
        static void set(ClientOptions.Builder options) {
            options.maintNotificationsConfig(MaintNotificationsConfig.disabled());
        }
    }

    /**
     * Drops the unsent bytes of a closed connection. Otherwise the system would go on sending them, and a write that
     * was given up could arrive a minute later, after newer ones.
     */
    private static final class ResetOnClose implements NettyCustomizer {
        @Override
        public void afterBootstrapInitialized(Bootstrap bootstrap) {
            bootstrap.option(ChannelOption.SO_LINGER, 0);
        }
    }

    RedisClient client() {
        return client;
    }

    /** Closes all connections. */
    @Override
    public void close() {
        client.shutdown(Duration.ZERO, Duration.ofSeconds(1));
        resources.shutdown(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
