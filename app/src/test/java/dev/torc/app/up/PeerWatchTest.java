package dev.torc.app.up;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.FreePort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three machines that have greeted each other, and agree. */
class PeerWatchTest {
    private final AtomicLong nowNs = new AtomicLong();
    private final Peer here = new Peer("127.0.0.1", FreePort.find(2));
    private final Peer there = new Peer("127.0.0.1", FreePort.find(2));
    private final Peer third = new Peer("127.0.0.1", FreePort.find(2));
    private final Membership own = machine("own");
    private final Membership other = machine("other");
    private final GreetingPort ownPort;
    private final GreetingPort otherPort;
    private final GreetingPort thirdPort;
    private final Notices notices;
    private final PeerWatch watch;
    private final RollCall first;

    PeerWatchTest(@TempDir Path root) throws IOException {
        UpOptions options = new UpOptions();
        options.secretFile = Files.writeString(root.resolve("secret"), "the secret of the machines");
        UpDirectory directory = new UpDirectory(root);
        Credentials credentials = new Credentials(options, directory);
        PeerEncryption encryption = new PeerEncryption(directory, nowNs::get);
        ownPort = serve(own, here, credentials, encryption);
        otherPort = serve(other, there, credentials, encryption);
        thirdPort = serve(machine("third"), third, credentials, encryption);
        notices = new Notices(directory, _ -> {});
        watch = new PeerWatch(ownPort, own, notices, nowNs::get);
        first = watch.greetAll();
    }

    private static GreetingPort serve(Membership machine, Peer at, Credentials credentials, PeerEncryption encryption)
            throws IOException {
        GreetingPort port =
                new GreetingPort(new InetSocketAddress(at.host(), at.greetingPort()), credentials, encryption, null);
        port.serve(machine::hear);
        return port;
    }

    private Membership machine(String name) {
        Greeting.Holdings holdings = new Greeting.Holdings(
                ClusterIdentity.decode("shared"),
                "mark",
                "marks",
                UpDirectory.DEFAULT,
                0,
                PeerEncryption.Stage.REQUIRED);
        return new Membership(
                PeerList.of(List.of(here, there, third)),
                true,
                Generation.FIRST,
                name,
                () -> holdings,
                new AtomicLong()::incrementAndGet);
    }

    @AfterEach
    void close() throws IOException {
        ownPort.close();
        otherPort.close();
        thirdPort.close();
    }

    @Test
    void aSilentChangeIsNoticedAfterTenSeconds() {
        other.announceServing(true);
        nowNs.set(TimeUnit.SECONDS.toNanos(9));
        assertThat(watch.greetIfDue(first)).isSameAs(first);

        nowNs.set(TimeUnit.SECONDS.toNanos(10));
        assertThat(watch.greetIfDue(first).idlePeers()).containsOnly(here, third);
    }

    @Test
    void aPeerIsCalledBackOnlyIfItHasNews() {
        assertThat(otherPort.call(here, other.greeting()).problem()).isEmpty();
        assertThat(watch.greetIfDue(first)).isSameAs(first);

        other.announceServing(true);
        assertThat(otherPort.call(here, other.greeting()).problem()).isEmpty();
        assertThat(watch.greetIfDue(first).idlePeers()).containsOnly(here, third);
    }

    @Test
    void aMachineAnnouncesItsOwnNewsImmediately() {
        own.announceServing(true);

        assertThat(watch.greetIfDue(first).idlePeers()).containsOnly(there, third);
        assertThat(otherPort.callers().hasNewsSince(first)).isTrue();
    }

    @Test
    void aMachineWithAProblemDoesNotRest() {
        notices.problem("tls", "The certificate was refused.");

        assertThat(watch.greetIfDue(first)).isNotSameAs(first);
    }
}
