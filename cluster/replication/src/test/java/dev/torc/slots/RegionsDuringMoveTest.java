package dev.torc.slots;

import static dev.torc.slots.TwoShards.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.protocol.client.RespClient;
import dev.torc.protocol.client.RespValue;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What relays between regions learn while slots move. */
@Timeout(120)
class RegionsDuringMoveTest {
    private static RespValue ask(TwoShards shards, int shard, String command) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), shards.port(shard));
                RespClient client = new RespClient(socket.getInputStream(), socket.getOutputStream(), socket)) {
            client.send(command.split(" "));
            return client.receive();
        }
    }

    @Test
    void aMoveIsNoChangeAndTheSourceTellsWhatClientsDidBefore(@TempDir Path directory) throws Exception {
        int slot = Slots.of("a".getBytes(StandardCharsets.US_ASCII));
        try (TwoShards shards = new TwoShards(directory, "regions eu=1 us=2", "region eu")) {
            int from = shards.owned(0).contains(slot) ? 0 : 1;
            int to = 1 - from;
            ask(shards, from, "set {a}moved 1");
            RespValue source = ask(shards, from, "torc changes 0-0-0 1");
            RespValue target = ask(shards, to, "torc changes 0-0-0 1");
            ask(shards, from, "del {a}missing");

            shards.move(SlotSet.range(slot, slot), to);
            awaitTrue(() -> shards.server(from).state().keyspace().size() == 0);

            RespValue left = ask(shards, from, "torc changes " + source.item(1).text() + " 9");
            RespValue come = ask(shards, to, "torc changes " + target.item(1).text() + " 9");
            assertThat(left.item(3).items()).extracting(RespValue::text).containsExactly("{a}missing");
            assertThat(come.item(3).items()).isEmpty();
            assertThat(left.item(7).integer()).isNotEqualTo(source.item(7).integer());
            assertThat(ask(shards, from, "region shards").item(to).item(3).text())
                    .isEqualTo(shards.owned(to).toString());
            assertThat(ask(shards, from, "region match * 1 " + slot + " 0 us").text())
                    .startsWith("TRYAGAIN");
            assertThat(ask(shards, from, "region events " + slot + " 0").text()).startsWith("TRYAGAIN");
            assertThat(ask(shards, to, "get {a}moved").text()).isEqualTo("1");
        }
    }
}
