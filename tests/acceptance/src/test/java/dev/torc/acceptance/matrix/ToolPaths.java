package dev.torc.acceptance.matrix;

import dev.torc.acceptance.Project;
import dev.torc.acceptance.matrix.DataPath.Arrival;
import dev.torc.follow.postgres.LocalPostgres;
import dev.torc.peers.Forwarder;
import dev.torc.peers.FreePort;
import dev.torc.peers.Programs;
import dev.torc.relay.LocalBroker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Paths through {@code torc} commands that copy from one server to another, or work on one. */
final class ToolPaths {
    private ToolPaths() {}

    static Arrival backup(Play play) throws Exception {
        Forwarder source = play.gate(play.fill(play.server()), 1);
        Server target = play.usedServer();
        play.torc("backup --server " + source.address() + " --to '" + play.folder("backups") + "'");
        play.torc("restore --from '" + play.folder("backups") + "' --server " + target.address());
        return Arrival.at(target);
    }

    /** The target is new, because its own recent invalidations rightly end a key that RESTORE brings. */
    static Arrival warm(Play play) throws Exception {
        Forwarder source = play.gate(play.fill(play.server()), 1);
        Server target = play.server();
        play.torc("warm --users --from " + source.address() + " --to " + target.address());
        return Arrival.at(target);
    }

    static Arrival sync(Play play) throws Exception {
        Forwarder source = play.gate(play.fill(play.server()), 1);
        Server target = play.usedServer();
        play.torc("sync --users --from redis://" + source.address() + " --to redis://" + target.address()
                + " --switch 600 -q");
        return Arrival.at(target);
    }

    /**
     * A follower invalidates a table whole, at its start and after a TRUNCATE. All rows must stay. The table's values
     * are no rows, so the comparison reports them if they stay too.
     */
    static Arrival follow(Play play) throws Exception {
        Programs.require(LocalPostgres.programs() != null, "PostgreSQL is not installed (Debian's package postgresql)");
        LocalPostgres postgres = play.keep(LocalPostgres.start(FreePort.find()));
        postgres.run("CREATE TABLE items (id int PRIMARY KEY)", "CREATE PUBLICATION torc_postgres FOR TABLE items");
        Server server = play.fill(play.server());
        Path rules = Files.writeString(play.folder("rules.yml"), "items: {keys: 'item:{id}', tags: 'shows:{id}'}");
        server.expect("SELECT 0; SET item:1 old; SET page:1 old TAGS 1 shows:1");
        Tool follower = play.keep(
                new Tool("follow --database " + postgres.url() + " --server " + server.address() + " '" + rules + "'"));
        play.write(server, 0.5);
        awaitHeard(follower, server, "database:postgres");
        server.expect("SELECT 0; SET item:2 old; SET page:2 old TAGS 1 shows:2");
        play.useSsd(server);
        postgres.run("TRUNCATE items");
        play.write(server, 1);
        awaitHeard(follower, server, "database:postgres");
        follower.close();
        return Arrival.at(server);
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
        Searches.createIndexes(us);
        String relay = "relay --kafka " + broker.address() + " --kafka-config '" + config + "' --partitions 2 --quiet";
        List<Tool> relays = List.of(
                play.keep(new Tool(relay + " --region eu --server " + eu.address())),
                play.keep(new Tool(relay + " --region us --server " + us.address())));
        awaitHeard(relays.getLast(), us, "eu");
        play.fill(eu);
        play.write(eu, 0.3);
        awaitHeard(relays.getLast(), us, "eu");
        play.useSsd(eu);
        play.useSsd(us);
        play.write(eu, 1);
        eu.awaitPatterns("");
        awaitHeard(relays.getLast(), us, "eu");
        relays.forEach(Tool::close);
        us.expect("CONFIG SET region-homes '* us'");
        return Arrival.at(us);
    }

    /** Waits until a server has all that a source has written so far. */
    private static void awaitHeard(Tool tool, Server server, String source) {
        long nowMs = System.currentTimeMillis();
        tool.await(source + " is heard", () -> {
            Step fresh = Step.of("REGION FRESH " + Math.max(0, System.currentTimeMillis() - nowMs - 1) + " " + source);
            return !server.call(fresh.commands()).getFirst().isError();
        });
    }
}
