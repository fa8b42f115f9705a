package dev.torc.acceptance.matrix;

import dev.torc.acceptance.Project;
import dev.torc.acceptance.matrix.DataPath.Arrival;
import dev.torc.peers.FreePort;
import dev.torc.relay.LocalBroker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Paths through {@code torc} commands that copy from one server to another. */
final class ToolPaths {
    private ToolPaths() {}

    static Arrival backup(Play play) throws Exception {
        Gate source = play.gate(play.fill(play.server()), 1);
        Server target = play.usedServer();
        play.torc("backup --from " + source.address() + " --to '" + play.folder("backups") + "'");
        play.torc("restore --from '" + play.folder("backups") + "' --to " + target.address());
        return Arrival.at(target);
    }

    /** The target is new, because its own recent invalidations rightly end a key that RESTORE brings. */
    static Arrival warm(Play play) throws Exception {
        Gate source = play.gate(play.fill(play.server()), 1);
        Server target = play.server();
        play.torc("warm --users --from " + source.address() + " --to " + target.address());
        return Arrival.at(target);
    }

    static Arrival sync(Play play) throws Exception {
        Gate source = play.gate(play.fill(play.server()), 1);
        Server target = play.usedServer();
        play.torc("sync --users --from redis://" + source.address() + " --to redis://" + target.address()
                + " --switch 600 -q");
        return Arrival.at(target);
    }

    /** All keys are replicated from region eu to region us, which becomes their home afterwards. */
    static Arrival regions(Play play) throws Exception {
        Path jars = Project.ROOT.resolve("tests/kafka/target/broker");
        LocalBroker broker = LocalBroker.start(jars, FreePort.find(), FreePort.find(), play.folder("kafka"));
        play.keep(broker::kill);
        Path config = Files.writeString(play.folder("kafka.properties"), "metadata.max.age.ms=300");
        String all = "regions eu=1 us=2\nregion-replicate *\nregion-homes * eu";
        Server eu = play.server(all, "region eu");
        Server us = play.server(all, "region us");
        String relay = "relay --kafka " + broker.address() + " --kafka-config '" + config + "' --partitions 2 --quiet";
        List<Tool> relays = List.of(
                play.keep(new Tool(relay + " --region eu --cluster " + eu.address())),
                play.keep(new Tool(relay + " --region us --cluster " + us.address())));
        awaitHeard(relays.getLast(), us);
        play.fill(eu);
        play.write(eu, 0.3);
        awaitHeard(relays.getLast(), us);
        play.useSsd(eu);
        play.useSsd(us);
        play.write(eu, 1);
        eu.awaitPatterns("");
        awaitHeard(relays.getLast(), us);
        relays.forEach(Tool::close);
        us.expect("CONFIG SET region-homes '* us'");
        return Arrival.at(us);
    }

    /** Waits until a region has all that the other one has written so far. */
    private static void awaitHeard(Tool relay, Server region) {
        long nowMs = System.currentTimeMillis();
        relay.await("the other region is heard", () -> {
            Step fresh = Step.of("REGION FRESH " + Math.max(0, System.currentTimeMillis() - nowMs - 1));
            return !region.call(fresh.commands()).getFirst().isError();
        });
    }
}
