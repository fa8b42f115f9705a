package dev.torc.acceptance.matrix;

import dev.torc.acceptance.matrix.Client.Turn;
import dev.torc.acceptance.matrix.DataPath.Arrival;
import dev.torc.peers.RespReply;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** Paths of commands that take one key at a time. Clients write between two keys. */
final class KeyPaths {
    private KeyPaths() {}

    static Arrival dump(Play play) throws IOException {
        Server source = play.fill(play.server());
        Server target = play.server();
        Searches.createIndexes(target);
        eachKey(play, source, row -> {
            List<RespReply> replies = call(play, source, row, Row.EXPIRY + "; DUMP $");
            if (replies.getLast().kind() == '$') {
                String time = replies.get(1).text().replace("-1", "0");
                String payload = replies.getLast().text();
                call(play, target, row, List.of(List.of("RESTORE", row.key(), time, payload, "ABSTTL")));
            }
        });
        return Arrival.at(target);
    }

    /** Each piece is a command of its own, and builds the value under another name. */
    static Arrival entry(Play play) throws IOException {
        Server source = play.fill(play.server());
        Server target = play.usedServer();
        Searches.createIndexes(target);
        eachKey(play, source, row -> {
            List<RespReply> pieces =
                    call(play, source, row, "ENTRY GET $").getFirst().items();
            call(
                    play,
                    target,
                    row,
                    pieces.stream()
                            .map(piece -> List.of("ENTRY", "APPLY", row.key() + "2", piece.text()))
                            .toList());
        });
        play.story.rows.forEach(row -> play.client.rename(row, row.key() + "2"));
        return Arrival.at(target);
    }

    /** The original is edited and deleted after the copy is made, which must not reach the copy. */
    static Arrival copy(Play play) throws IOException {
        Server server = play.fill(play.server());
        eachKey(play, server, row -> {
            call(play, server, row, "COPY $ $2");
            server.call(play.client.commands(new Turn(row, row.after.getFirst().and(Step.of("DEL $")))));
            play.client.rename(row, row.key() + "2");
        });
        return Arrival.at(server);
    }

    static Arrival rename(Play play) throws IOException {
        Server server = play.fill(play.server());
        eachKey(play, server, row -> {
            call(play, server, row, "RENAME $ $2");
            play.client.rename(row, row.key() + "2");
        });
        return Arrival.at(server);
    }

    private static void eachKey(Play play, Server source, Consumer<Row> action) {
        List<Row> rows =
                play.story.rows.stream().filter(row -> row.type != null).toList();
        for (int i = 0; i < rows.size(); i++) {
            if (rows.get(i).attribute.name.startsWith("matched")) {
                source.awaitPatterns(rows.get(i).name); // a key that is written during a pattern's walk may stay
            }
            action.accept(rows.get(i));
            play.write(source, (i + 1.0) / rows.size());
        }
    }

    private static List<RespReply> call(Play play, Server server, Row row, String step) {
        return call(play, server, row, Step.of(step).named(row.key(), row.name));
    }

    /** Runs commands in the row's database. An error fails the row, unless it says that the key is missing. */
    private static List<RespReply> call(Play play, Server server, Row row, List<List<String>> commands) {
        List<RespReply> replies =
                server.call(row.select().and(new Step(commands)).commands());
        replies.stream()
                .filter(reply -> reply.isError() && !reply.text().equals("ERR no such key"))
                .forEach(error -> play.fail(row, "on the path: " + error));
        return replies.subList(1, replies.size());
    }
}
