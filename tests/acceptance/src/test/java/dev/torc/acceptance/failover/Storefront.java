package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** A client with a large cache, which also transfers money with WATCH and MULTI. It knows what each key must hold. */
final class Storefront implements AutoCloseable {
    static final int PAGES = 40_000;
    static final int ACCOUNTS = 300;

    private static final int BATCH = 100;
    private static final String FILLER = "x".repeat(1_000);

    private final Random random = new Random(1);
    private final int[] versions = new int[PAGES];
    private final int[] balances = new int[ACCOUNTS];
    private final RespConnection client;
    private volatile int transfers;

    Storefront(URI server) throws IOException {
        client = new RespConnection(server.getHost(), server.getPort(), 120_000);
        client.expect("AUTH", server.getUserInfo().substring(1));
        for (int from = 0; from < PAGES; from += BATCH) {
            write(from);
        }
        for (int account = 0; account < ACCOUNTS; account++) {
            client.expect("SET", "account:" + account, "0");
        }
    }

    /** Checks and replaces some pages, and makes one transfer. */
    void serve() {
        int from = random.nextInt(PAGES - BATCH);
        read(from);
        write(from);
        int payer = random.nextInt(ACCOUNTS);
        transfer(payer, (payer + 1 + random.nextInt(ACCOUNTS - 1)) % ACCOUNTS);
    }

    private void write(int from) {
        List<List<String>> writes = IntStream.range(from, from + BATCH)
                .mapToObj(i -> List.of("SET", "cache:page:" + i, ++versions[i] + FILLER, "EX", "3600"))
                .toList();
        assertThat(client.callAll(writes)).noneMatch(RespReply::isError);
    }

    private void read(int from) {
        List<RespReply> pages = client.callAll(IntStream.range(from, from + BATCH)
                .mapToObj(i -> List.of("GET", "cache:page:" + i))
                .toList());
        for (int i = 0; i < BATCH; i++) {
            assertThat(pages.get(i).text()).as("page %d", from + i).isEqualTo(versions[from + i] + FILLER);
        }
    }

    /** A migration may abort the transaction, which then must have had no effect. */
    private void transfer(int payer, int payee) {
        String from = "account:" + payer;
        String to = "account:" + payee;
        client.expect("WATCH", from, to);
        assertBalance(payer);
        assertBalance(payee);
        List<RespReply> replies =
                client.callAll(List.of(List.of("MULTI"), List.of("DECR", from), List.of("INCR", to), List.of("EXEC")));
        assertThat(replies).noneMatch(RespReply::isError);
        if (replies.getLast().items().isEmpty()) {
            return;
        }
        balances[payer]--;
        balances[payee]++;
        transfers++;
    }

    int transfers() {
        return transfers;
    }

    private void assertBalance(int account) {
        assertThat(client.expect("GET", "account:" + account).text()).isEqualTo("" + balances[account]);
    }

    void assertAllKeysAreCurrent() {
        for (int from = 0; from < PAGES; from += BATCH) {
            read(from);
        }
        IntStream.range(0, ACCOUNTS).forEach(this::assertBalance);
    }

    @Override
    public void close() {
        client.close();
    }
}
