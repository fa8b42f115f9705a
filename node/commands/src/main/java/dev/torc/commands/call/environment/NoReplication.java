package dev.torc.commands.call.environment;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Wait;
import dev.torc.commands.call.spec.CommandSpec;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** For servers without replication: a primary that nobody can follow. */
final class NoReplication implements Replication {
    static final NoReplication INSTANCE = new NoReplication();
    private static final String NOTHING = "ERR this server does not replicate";
    private static final String NO_ID = "0".repeat(40);

    private NoReplication() {}

    @Override
    public @Nullable Primary primary() {
        return null;
    }

    @Override
    public List<Replica> replicas() {
        return List.of();
    }

    @Override
    public int goodReplicas() {
        return 0;
    }

    @Override
    public History history() {
        return new History(NO_ID, NO_ID, -1, 0, -1, 0);
    }

    @Override
    public Counts counts() {
        return new Counts(0, 0, 0, 0, 0, 0, 0);
    }

    @Override
    public String failoverState() {
        return "no-failover";
    }

    @Override
    public @Nullable String refusal(CommandSpec command, long nowMs) {
        return null;
    }

    @Override
    public String follow(String host, int port) {
        return NOTHING;
    }

    @Override
    public boolean lead(Client client) {
        return true;
    }

    @Override
    public String failOver(String host, int port, long timeoutMs, boolean force) {
        return "ERR FAILOVER requires connected replicas.";
    }

    @Override
    public boolean expectClients(boolean expects) {
        return false;
    }

    @Override
    public boolean abortFailover() {
        return false;
    }

    @Override
    public String serve(Client client, List<String> request) {
        return NOTHING;
    }

    @Override
    public String serveFeed(Client client, List<String> arguments) {
        return NOTHING;
    }

    @Override
    public void acknowledged(Client client, Acknowledgement positions) {}

    @Override
    public WriteCopies copies(Client client) {
        return WriteCopies.NONE;
    }

    @Override
    public String position(Client client) {
        return "0-0";
    }

    @Override
    public Reached awaitPosition(Client client, String position, long timeoutMs) {
        return Reached.NEVER;
    }

    @Override
    public AllShards allShards() {
        throw new IllegalStateException("a node of a cluster replicates");
    }

    @Override
    public ChangesSince changesSince() {
        return ChangesSince.UNKNOWN;
    }

    @Override
    public boolean await(Wait<?> wait, BooleanSupplier done) {
        return true;
    }

    @Override
    public void checkWaits() {}

    @Override
    public void forget(Client client) {}

    @Override
    public ReplyGate gate() {
        return ReplyGate.OPEN;
    }

    @Override
    public Successors successors() {
        return Successors.NONE;
    }
}
