package dev.torc.commands.feature.shield;

import static dev.torc.commands.feature.shield.ShieldedServer.MISS;
import static dev.torc.commands.feature.shield.ShieldedServer.OK;
import static dev.torc.commands.feature.shield.ShieldedServer.WAITS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.feature.shield.ShieldedServer.Connection;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The shield protects clients of JSON.GET and JSON.SET as it protects those of GET and SET. */
class ShieldedDocumentsTest {
    private final ShieldedServer server = new ShieldedServer("p:*");
    private final Connection loader = server.connect();
    private final Connection other = server.connect();

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void readerWaitsForTheFirstOnesLoad() {
        assertThat(loader.send("json.get p:1")).isEqualTo(MISS);
        assertThat(other.send("json.get p:1 $.a")).isEqualTo(WAITS);

        server.advance(50);
        loader.send("json.set p:1 $ {\"a\":7}");

        assertThat(other.reply()).isEqualTo("[7]");
    }

    @ParameterizedTest
    @CsvSource({
        "json.get p:1, del p:1, json.set p:1 $ 1",
        "json.mget p:2 p:1 $, json.del p:1, json.mset p:1 $ 1",
        "json.get p:1, json.set p:1 $.a 2, json.merge p:1 $ 1"
    })
    void loadThatAWriteHasOvertakenIsDropped(String read, String write, String store) {
        loader.send(read);
        other.send(write);

        assertThat(loader.send(store)).isEqualTo(OK);
        assertThat(loader.send("exists p:1")).isEqualTo(":0");
    }

    @Test
    void proxyIsToldToAskAgain() {
        loader.send("json.get p:1");
        other.send("client capa " + ProxyReads.FIRST.capability());

        assertThat(other.send("json.get p:1")).startsWith("-" + AskAgain.CODE);
        assertThat(other.send("json.mget p:1 $")).startsWith("-" + AskAgain.CODE);
    }

    private void loadAndReadUntilMiss() {
        loader.send("json.set p:1 $ [1] px 1000");
        while (!loader.send("json.get p:1").equals(MISS)) {
            server.advance(1);
        }
    }

    @Test
    void oneReaderRefreshesAHotDocumentWhileTheOthersKeepIt() {
        loadAndReadUntilMiss();

        assertThat(other.send("json.get p:1")).isEqualTo("[1]");
        assertThat(loader.send("json.set p:1 $ [2] px 1000 nx")).isEqualTo(OK);
        assertThat(other.send("json.get p:1")).isEqualTo("[2]");
    }

    @Test
    void refreshDoesNotUndoAChangeOfAPart() {
        loadAndReadUntilMiss();
        assertThat(other.send("json.arrappend p:1 . 2")).isEqualTo(":2");

        loader.send("json.set p:1 $ [1] px 1000");

        assertThat(other.send("exists p:1")).isEqualTo(":0");
    }

    @Test
    void onlyWhoMayStoreADocumentRefreshesIt() {
        loader.send("json.set p:1 $ [1] px 1000");
        other.send("acl setuser viewer on nopass ~* +@read +set");
        other.send("auth viewer any");

        for (int i = 0; i < 99; i++) {
            server.advance(10);
            assertThat(other.send("json.get p:1")).isEqualTo("[1]");
            assertThat(loader.send("get p:1")).startsWith("-WRONGTYPE");
        }
    }
}
