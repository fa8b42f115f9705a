package dev.torc.relay;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.SlotMap;
import dev.torc.protocol.client.RespClient;
import dev.torc.protocol.client.RespValue;
import dev.torc.relay.Event.Forget.Reason;
import dev.torc.store.hashing.SlotSet;
import dev.torc.topology.Node;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which commands a cluster gets while one of its nodes is of a released version. This test plays the cluster. */
class DeliveryTest implements Nodes {
    private static final String UNKNOWN = "-ERR unknown subcommand\r\n";

    private final List<String> commands = new ArrayList<>();
    private final Delivery delivery = new Delivery(this, new Traffic());
    private boolean isOlder = true;

    private void deliver(Event event) throws IOException {
        assertThat(delivery.apply(List.of(new EventLog.Entry(new EventLog.Partition("eu", 0), 0, event))))
                .isEmpty();
    }

    @Test
    void tagsComeAsTheirLowerHalvesUntilAllNodesKnowNumbers() throws IOException {
        Event tags = new Event.Tags(List.of(new Event.Tag(-2, 7)));
        deliver(tags);
        deliver(tags);
        isOlder = false;
        deliver(tags);

        assertThat(commands)
                .containsExactly(
                        "REGION INVALIDATE eu -2 7",
                        "REGION FORGET TAG -2",
                        "REGION SHARDS",
                        "REGION FORGET TAG -2",
                        "REGION SHARDS",
                        "REGION INVALIDATE eu -2 7");
    }

    @Test
    void releasedNodesForgetSlotsWithoutTheirTaggedValues() throws IOException {
        deliver(new Event.Forget(1, 2, Reason.LOST_TAGS));
        isOlder = false;
        deliver(new Event.Forget(1, 2, Reason.LOST_TAGS));

        assertThat(commands).containsSubsequence("REGION FORGET SLOTS 1 2", "REGION FORGET SLOTS 1 2 TAGGED");
    }

    @Test
    void releasedNodesTakeRetoldTagsForNewOnes() throws IOException {
        deliver(new Event.Retold(List.of(new Event.Tag(-2, 7))));

        assertThat(commands).startsWith("REGION RETOLD -2 7", "REGION INVALIDATE eu -2 7");
    }

    @Test
    void releasedNodesForgetTheSlotsOfAList() throws IOException {
        deliver(new Event.Living(7, SlotSet.range(1, 2), new byte[16]));

        assertThat(commands).endsWith("REGION FORGET SLOTS 1 2");
    }

    @Test
    void releasedNodesFollowAPatternSlotBySlot() throws IOException {
        deliver(new Event.Match(new byte[] {'*'}, 7, SlotSet.range(1, 2)));

        assertThat(commands)
                .containsExactly("REGION MATCH * 7 1-2 0 eu", "REGION MATCH * 7 1 0 eu", "REGION MATCH * 7 2 0 eu");
    }

    @Test
    void onlyReleasedNodesForgetSlotsForAFamily() throws IOException {
        deliver(new Event.Forget(1, 2, Reason.FAMILY));
        isOlder = false;
        deliver(new Event.Forget(3, 4, Reason.FAMILY));

        assertThat(commands).containsExactly("REGION SHARDS", "REGION FORGET SLOTS 1 2", "REGION SHARDS");
    }

    @Override
    public SlotMap slots() {
        return SlotMap.alone(new Node("a", 1, "127.0.0.1", 1, 0, "", ""));
    }

    @Override
    public void call(List<ClusterClient.Request> requests, ClusterClient.Replies replies) throws IOException {
        for (int i = 0; i < requests.size(); i++) {
            List<String> words = Stream.of(requests.get(i).words())
                    .map(word -> new String(word, ISO_8859_1))
                    .toList();
            commands.add(String.join(" ", words));
            String ofMatch = words.get(4).contains("-") ? "-ERR hash slot (expected: 0 to 16383)\r\n" : ":0\r\n";
            replies.take(i, parse(words.get(1).equals("MATCH") ? ofMatch : UNKNOWN));
        }
    }

    @Override
    public RespValue callAt(Node node, Object... words) throws IOException {
        commands.add(Stream.of(words).map(String::valueOf).collect(Collectors.joining(" ")));
        return parse(isOlder && !words[1].equals("FORGET") ? UNKNOWN : "+OK\r\n");
    }

    private static RespValue parse(String reply) throws IOException {
        ByteArrayInputStream bytes = new ByteArrayInputStream(reply.getBytes(ISO_8859_1));
        try (RespClient client = new RespClient(bytes, OutputStream.nullOutputStream(), bytes)) {
            return client.receive();
        }
    }
}
