package dev.torc.proxy.client;

import dev.torc.commands.feature.connection.ConnectionCall;
import dev.torc.commands.feature.connection.ListedClient;
import dev.torc.memory.Memory;
import dev.torc.protocol.reply.Output;
import dev.torc.protocol.reply.Reply;
import dev.torc.proxy.link.LinkKind;
import dev.torc.proxy.resp.Answer;
import dev.torc.proxy.resp.CommandWords;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A run of a handler that the proxy shares with servers. */
record ProxyCall(Client caller, CommandWords words, Reply reply) implements ConnectionCall {
    /** Runs a handler, and returns its reply. */
    static byte[] run(Client caller, CommandWords words, Consumer<? super ProxyCall> handler) {
        Output output = new Output(caller.loop().memory().pool());
        try {
            Reply reply = new Reply(_ -> {});
            reply.begin(output, caller.state().resp3 ? 3 : 2);
            handler.accept(new ProxyCall(caller, words, reply));
            return output.overflowed() ? Answer.error("OOM there is no memory for the reply") : bytesOf(output);
        } finally {
            output.close();
        }
    }

    private static byte[] bytesOf(Output output) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int length = output.pieceLength(); length > 0; length = output.pieceLength()) {
            bytes.writeBytes(Memory.toArray(output.pieceAddress(), length));
            output.sent(length);
        }
        return bytes.toByteArray();
    }

    @Override
    public int count() {
        return words.count();
    }

    @Override
    public long address(int i) {
        return words.address(i);
    }

    @Override
    public int length(int i) {
        return words.length(i);
    }

    @Override
    public long nowMs() {
        return System.currentTimeMillis();
    }

    @Override
    public ListedClient client() {
        return new ClientListing(caller);
    }

    @Override
    public @Nullable ListedClient client(long id) {
        Client client = caller.loop().proxy().byId().get(id);
        return client != null && isSeen(client) ? new ClientListing(client) : null;
    }

    @Override
    public List<ListedClient> clients() {
        return caller.loop().proxy().byId().values().stream()
                .filter(this::isSeen)
                .<ListedClient>map(ClientListing::new)
                .toList();
    }

    private boolean isSeen(Client client) {
        return caller.state().sees(client.state().tenant());
    }

    /** A tenant's clients stay when it is taken out of the file, and tenants must not learn each other's names. */
    @Override
    public boolean hasUser(String name) {
        return true;
    }

    @Override
    public int databases() {
        return LinkKind.DATABASES_MAX;
    }

    @Override
    public Identity identity() {
        return new Identity(caller.loop().settings().redisVersion(), "standalone", "master", "");
    }

    /** MONITOR shows what the nodes run, and HELLO does not reach them. */
    @Override
    public void redact(int i) {}

    @Override
    public boolean logIn(int i) {
        String refusal = Logins.refusal(caller, words.text(i), words.text(i + 1));
        if (refusal != null) {
            reply.error(refusal);
        }
        return refusal == null;
    }

    @Override
    public boolean isLoggedIn() {
        return caller.state().isAuthenticated();
    }

    @Override
    public void protocol(int version) {
        if (version == 2) {
            caller.tracking().close(); // RESP2 has no push messages to report changes with
        }
        caller.state().resp3 = version == 3;
    }
}
