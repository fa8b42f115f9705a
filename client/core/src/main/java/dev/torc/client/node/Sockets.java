package dev.torc.client.node;

import static io.netty.handler.flush.FlushConsolidationHandler.DEFAULT_EXPLICIT_FLUSH_AFTER_FLUSHES;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.ClientOptions.DisconnectedBehavior;
import io.lettuce.core.MaintNotificationsConfig;
import io.lettuce.core.RedisClient;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.NettyCustomizer;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.handler.flush.FlushConsolidationHandler;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Lettuce and its threads, set up so that no connection waits out TCP's growing pauses on a silent network. */
final class Sockets implements AutoCloseable {
    /** How long TCP's handshake may take. Then a new attempt is faster than the system's next one. */
    private static final Duration DIAL = Duration.ofSeconds(1);

    private final ClientResources resources =
            ClientResources.builder().nettyCustomizer(new Customizer()).build();
    private final RedisClient client = RedisClient.create(resources);

    /** @param connectTimeout time-out for opening a connection, including the greeting */
    Sockets(Duration connectTimeout) {
        ClientOptions.Builder options = ClientOptions.builder()
                .autoReconnect(false)
                .timeoutOptions(TimeoutOptions.create()) // no timer for each command: see Backlog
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

    private static final class Customizer implements NettyCustomizer {
        /**
         * Drops the unsent bytes of a closed connection. Otherwise the system would go on sending them, and a write
         * that was given up could arrive a minute later, after newer ones.
         */
        @Override
        public void afterBootstrapInitialized(Bootstrap bootstrap) {
            bootstrap.option(ChannelOption.SO_LINGER, 0);
        }

        /**
         * Sends the requests that wait for the event loop with one system call. Lettuce makes one for each, and the
         * server then reads and answers them one by one. No request waits for a later one.
         */
        @Override
        public void afterChannelInitialized(Channel channel) {
            channel.pipeline().addLast(new FlushConsolidationHandler(DEFAULT_EXPLICIT_FLUSH_AFTER_FLUSHES, true));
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
