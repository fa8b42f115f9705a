package dev.torc.topology.simulation;

import dev.torc.topology.Node;
import dev.torc.topology.Peers;
import dev.torc.topology.Question;
import dev.torc.topology.manager.Manager;
import java.util.HashSet;
import java.util.Set;
import java.util.function.IntConsumer;

/** A manager's process, with its connections to the nodes. */
final class SimulatedManager extends SimulatedProcess implements Peers {
    final Manager manager;
    private final Set<String> connected = new HashSet<>();

    SimulatedManager(World world, String name) {
        super(world, name);
        this.manager =
                new Manager(name, coordination, this, this, world.timing, world.plan, text -> world.trace(name, text));
        startTicking(manager::tick);
    }

    @Override
    public void askFormatLevel(Node node, IntConsumer answer) {
        if (world.node(node.id()) != null) {
            int level = world.formatLevels.getOrDefault(node.id(), 3);
            world.network.send(node.id(), name, () -> decisions.execute(() -> answer.accept(level)));
        }
    }

    @Override
    public void ask(Node node, Question question, Answer answer) {
        if (question instanceof Question.Appoint appoint && world.asksToRelease) {
            ask(node, new Question.HandOver(appoint.epoch(), appoint.successor()), answer);
            return;
        }
        world.traffic.count(question.encode().length);
        SimulatedNode target = world.node(node.id());
        if (target == null) {
            // Only a process with a connection notices that it was closed.
            world.network.send(
                    node.id(),
                    name,
                    () -> decisions.execute(() -> {
                        if (connected.contains(node.id())) {
                            answer.gone();
                        }
                    }));
            return;
        }
        world.network.send(
                name,
                node.id(),
                () -> target.answer(
                        question,
                        pulse -> world.network.send(
                                node.id(),
                                name,
                                () -> decisions.execute(() -> {
                                    world.traffic.count(pulse.encode().length);
                                    connected.add(node.id());
                                    answer.answered(pulse);
                                }))));
    }
}
