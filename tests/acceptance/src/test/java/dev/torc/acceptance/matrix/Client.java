package dev.torc.acceptance.matrix;

import dev.torc.peers.RespReply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Sends rows' steps in pipelines. It knows the keys' present names, and follows a cluster's redirections. */
final class Client {
    /** A step of a row. */
    record Turn(Row row, Step step) {}

    /** In a step, this word stands for the token that the server demands for a change of its marks. */
    static final String TOKEN = "(token)";

    private static final int PIPELINE_MAX = 100;

    private final IntFunction<Server> serverAtPort;
    private final Map<Row, String> renamed = new HashMap<>();

    private volatile @Nullable Server nextPrimary;

    Client(IntFunction<Server> serverAtPort) {
        this.serverAtPort = serverAtPort;
    }

    String key(Row row) {
        return renamed.getOrDefault(row, row.key());
    }

    void rename(Row row, String key) {
        renamed.put(row, key);
    }

    /** Names the server that gets the writes which a former primary refuses. Writes without keys get no MOVED. */
    void expectFailoverTo(Server server) {
        nextPrimary = server;
    }

    /** Returns the replies in the order of the turns. Each row's steps run in their order. */
    List<Replies> send(Server to, List<Turn> turns) {
        List<Replies> replies = new ArrayList<>();
        while (replies.size() < turns.size()) {
            Set<Row> rows = new HashSet<>(); // a redirected step must not be overtaken by its row's next one
            replies.addAll(pipeline(
                    to,
                    turns.stream()
                            .skip(replies.size())
                            .limit(PIPELINE_MAX)
                            .takeWhile(turn -> rows.add(turn.row))
                            .toList()));
        }
        return replies;
    }

    private List<Replies> pipeline(Server to, List<Turn> turns) {
        List<List<List<String>>> commands = turns.stream().map(this::commands).toList();
        List<RespReply> all = to.call(commands.stream()
                .flatMap(List::stream)
                .map(words -> withToken(words, to))
                .toList());
        List<Replies> replies = new ArrayList<>();
        Map<Server, List<Integer>> redirected = new HashMap<>();
        int at = 0;
        for (int i : IntStream.range(0, turns.size()).toArray()) {
            List<RespReply> own = all.subList(at, at + commands.get(i).size());
            at += own.size();
            replies.add(Replies.of(commands.get(i), own, key(turns.get(i).row)));
            own.stream()
                    .filter(RespReply::isError)
                    .flatMap(error -> nextServer(error.text(), to).stream())
                    .findFirst()
                    .ifPresent(server -> redirected
                            .computeIfAbsent(server, _ -> new ArrayList<>())
                            .add(i));
        }
        redirected.forEach((owner, places) -> {
            List<Replies> again =
                    pipeline(owner, places.stream().map(turns::get).toList());
            IntStream.range(0, places.size()).forEach(i -> replies.set(places.get(i), again.get(i)));
        });
        return replies;
    }

    private static List<String> withToken(List<String> words, Server server) {
        if (!words.contains(TOKEN)) {
            return words;
        }
        String token = server.expect("REGION MARKS any").items().getFirst().text();
        return words.stream().map(word -> word.equals(TOKEN) ? token : word).toList();
    }

    /** Returns where a step goes again after an error. Each change of a cluster's topology voids the token. */
    private Optional<Server> nextServer(String error, Server last) {
        if (error.startsWith("MOVED ") || error.startsWith("ASK ")) {
            return Optional.of(serverAtPort.apply(Integer.parseInt(error.substring(error.lastIndexOf(':') + 1))));
        }
        Server next = nextPrimary;
        if (error.startsWith("READONLY ") && next != null && !next.equals(last)) {
            next.await("replication", "role", "master");
            return Optional.of(next);
        }
        return error.startsWith("CHANGED ") ? Optional.of(last) : Optional.empty();
    }

    /** Returns a turn's commands as a server gets them. The first one selects the row's database. */
    List<List<String>> commands(Turn turn) {
        return turn.row.select().and(turn.step).named(key(turn.row), turn.row.name);
    }
}
