package dev.torc.app.up;

import dev.torc.app.up.GreetingPort.Answer;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One run of {@code torc up} in a {@link MachineSimulation}: a real {@link Machine} with a model of its processes. */
final class SimulatedMachine implements Processes, Greeter {
    private static final int MAX_START_MS = 3_000;

    final Peer address;
    final SimulatedDisk disk;
    final Membership membership;
    final Machine machine;
    List<String> problems = List.of();
    Progress progress = Progress.NONE;

    @Nullable Setup setup;

    private final MachineSimulation world;
    private final Callers callers;
    private long nextStepMs;
    private long managerFromMs = Long.MAX_VALUE;
    private long nodeFromMs = Long.MAX_VALUE;

    SimulatedMachine(MachineSimulation world, Peer address, SimulatedDisk disk, UpOptions options) throws IOException {
        this.world = world;
        this.address = address;
        this.disk = disk;
        callers = new Callers(world::nowNs);
        Notices notices = new Notices(now -> problems = List.copyOf(now), line -> world.log(address, line));
        membership = Membership.restore(disk, options.check(), address + "@" + world.nowNs(), world::nowMs);
        machine = new Machine(
                options, membership, disk, new PeerWatch(this, membership, notices, world::nowNs), this, notices);
    }

    void stepIfDue() throws IOException, InterruptedException {
        if (world.nowMs() >= nextStepMs) {
            nextStepMs = world.nowMs() + machine.step();
        }
    }

    boolean hasManager() {
        return world.nowMs() >= managerFromMs;
    }

    boolean hasNode() {
        return world.nowMs() >= nodeFromMs;
    }

    // ---- the network

    @Override
    public List<Answer> callAll(List<Peer> peers, Greeting own) {
        return peers.stream().map(peer -> call(peer, own)).toList();
    }

    @Override
    public void inform(Peer peer, Greeting own) {
        Answer _ = call(peer, own);
    }

    private Answer call(Peer peer, Greeting own) {
        if (world.reach(address, peer) instanceof SimulatedMachine other) {
            Greeting heard = Greeting.decode(own.encode());
            other.callers.hear(address.host(), heard);
            return new Answer(peer, other.membership.hear(heard), address.host(), "");
        }
        return Answer.failed(peer, "no answer");
    }

    @Override
    public Callers callers() {
        return callers;
    }

    @Override
    public boolean isLocal(Peer peer) {
        return peer.equals(address);
    }

    // ---- the processes

    @Override
    public void configure(Setup next, boolean isRejoining) {
        if (next.voters().idOf(address) == 0) {
            managerFromMs = Long.MAX_VALUE;
        } else {
            SimulatedDisk.Owner owner = new SimulatedDisk.Owner(
                    next.peers().idOf(address), next.generation().number());
            if (!owner.equals(disk.managerOwner)) {
                disk.dropManagerState();
                disk.managerOwner = owner;
            }
            if (setup == null
                    || managerFromMs == Long.MAX_VALUE
                    || setup.voters().seats().size() != next.voters().seats().size()) {
                managerFromMs = world.nowMs() + world.random.nextInt(MAX_START_MS);
            }
        }
        setup = next;
        progress = Progress.NONE;
    }

    @Override
    public void startNode() {
        nodeFromMs = world.nowMs() + world.random.nextInt(MAX_START_MS);
    }

    @Override
    public Progress progress() {
        return progress;
    }

    @Override
    public boolean isManagerListening() {
        return hasManager();
    }

    @Override
    public boolean hasProxy() {
        return hasNode();
    }

    @Override
    public void stop() {
        setup = null;
        progress = Progress.NONE;
        managerFromMs = Long.MAX_VALUE;
        nodeFromMs = Long.MAX_VALUE;
    }

    @Override
    public boolean refreshCredentials(RollCall roll) {
        return false;
    }

    @Override
    public void requireAlive() {}

    @Override
    public void maintain() {}

    @Override
    public void announceReady() {
        world.log(address, "Ready");
    }

    @Override
    public void admitClients(boolean admits) {}

    @Override
    public void handOver() {}
}
