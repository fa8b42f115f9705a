package dev.torc.transport.netty;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Handshakes on a loop whose polls and clocks the test drives. Each message takes a millisecond. */
class LoginsTest {
    private static final long STEP_NS = 1_000_000;

    private long nowNs;
    private final Queue<Runnable> afterPoll = new ArrayDeque<>();
    private final Logins logins = new Logins(afterPoll::add, () -> nowNs);
    private final List<String> handled = new ArrayList<>();

    private EmbeddedChannel connect(String hello) {
        CompletableFuture<Boolean> handshake = new CompletableFuture<>();
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.freezeTime();
        channel.pipeline().addLast(new HandshakeGate(logins, handshake), new SimpleChannelInboundHandler<ByteBuf>() {
            @Override
            protected void channelRead0(ChannelHandlerContext context, ByteBuf message) {
                nowNs += STEP_NS;
                handled.add(message.toString(US_ASCII));
                if (handled.getLast().equals("finished")) {
                    handshake.complete(true);
                }
            }
        });
        send(channel, hello);
        return channel;
    }

    private static void send(EmbeddedChannel channel, String text) {
        channel.writeInbound(Unpooled.copiedBuffer(text, US_ASCII));
    }

    private static boolean isOpenAfter(EmbeddedChannel channel, long ns) {
        channel.advanceTimeBy(ns, TimeUnit.NANOSECONDS);
        channel.runPendingTasks();
        return channel.isOpen();
    }

    private void poll() {
        afterPoll.remove().run();
    }

    @Test
    void busyClientsGetHalfOfTheTimeAndIdleOnesLeaveAll() {
        for (int i = 0; i < 20; i++) {
            connect("hello");
        }
        while (nowNs < 20 * STEP_NS) {
            nowNs += STEP_NS / 10;
            logins.clientWasServed();
            poll();
        }
        for (int done = 10; done < 20; done++) {
            assertThat(handled).hasSize(done);
            poll();
        }
        assertThat(afterPoll).isEmpty();
    }

    @Test
    void aBegunHandshakeGoesFirstAndThenNothingWaits() {
        EmbeddedChannel first = connect("hello");
        connect("another hello");
        poll();
        send(first, "finished");
        poll();
        send(first, "request");
        assertThat(handled).containsExactly("hello", "finished", "request");
        assertThat(isOpenAfter(first, 2 * HandshakeGate.TIMEOUT_NS)).isTrue();
    }

    @Test
    void onlyTheClientsOwnTimeCountsTowardsItsLimit() {
        EmbeddedChannel channel = connect("hel");
        assertThat(isOpenAfter(channel, 2 * HandshakeGate.TIMEOUT_NS)).isTrue();
        poll();
        assertThat(isOpenAfter(channel, HandshakeGate.TIMEOUT_NS - 1)).isTrue();
        send(channel, "lo");
        poll();
        assertThat(isOpenAfter(channel, 1)).isFalse();
    }

    @Test
    void aClientThatHasGivenUpCostsNoHandshake() {
        connect("hello").pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        poll();
        assertThat(handled).isEmpty();
    }

    @Test
    void theLastInputComesBeforeItsEnd() {
        EmbeddedChannel channel = connect("hello");
        poll();
        send(channel, "finished");
        channel.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        assertThat(handled).containsExactly("hello", "finished");
    }

    @Test
    void muchInputIsNotHeld() {
        String most = "x".repeat(HandshakeGate.HELD_BYTES_MAX);
        send(connect(most), "y");
        assertThat(handled).containsExactly(most + "y");
    }
}
