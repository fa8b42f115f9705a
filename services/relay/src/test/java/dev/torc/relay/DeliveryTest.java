package dev.torc.relay;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.SlotMap;
import dev.torc.protocol.client.RespClient;
import dev.torc.protocol.client.RespValue;
import dev.torc.relay.Event.Forget.Reason;
import dev.torc.topology.Node;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which commands a cluster gets for the events that earlier relays have left in Kafka. This test plays the cluster. */
class DeliveryTest implements Nodes {

    private final List<String> commands = new ArrayList<>();
    private final Delivery delivery = new Delivery(this, new Traffic());

    private void deliver(Event event) throws IOException {
        assertThat(delivery.apply(List.of(new EventLog.Entry(new EventLog.Partition("eu", 0), 0, event))))
                .isEmpty();
    }

    @Test
    void lostTagsTakeTheTaggedValuesOfTheirSlots() throws IOException {
        deliver(new Event.Forget(1, 2, Reason.LOST_TAGS));

        assertThat(commands).containsExactly("REGION FORGET SLOTS 1 2 TAGGED");
    }

    @Test
    void aFamilyCostsNoSlots() throws IOException {
        deliver(new Event.Tags(List.of(new Event.Tag(-2, 7))));
        deliver(new Event.Forget(1, 2, Reason.FAMILY));

        assertThat(commands).containsExactly("REGION INVALIDATE eu -2 7");
    }

    @Override
    public SlotMap slots() {
        return SlotMap.alone(new Node("a", 1, "127.0.0.1", 1, 0, "", ""));
    }

    @Override
    public void call(List<ClusterClient.Request> requests, ClusterClient.Replies replies) throws IOException {
        assertThat(requests).isEmpty();
    }

    @Override
    public RespValue callAt(Node node, Object... words) throws IOException {
        commands.add(Stream.of(words).map(String::valueOf).collect(Collectors.joining(" ")));
        return parse("+OK\r\n");
    }

    private static RespValue parse(String reply) throws IOException {
        ByteArrayInputStream bytes = new ByteArrayInputStream(reply.getBytes(ISO_8859_1));
        try (RespClient client = new RespClient(bytes, OutputStream.nullOutputStream(), bytes)) {
            return client.receive();
        }
    }
}
