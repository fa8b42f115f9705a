package dev.torc.acceptance.matrix;

import dev.torc.peers.RespReply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Sends rows' steps in pipelines. It knows the keys' present names, and follows a cluster's redirections. */
final class Client {
    /** A step of a row. */
    record Turn(Row row, Step step) {}

    private static final int PIPELINE_MAX = 100;

    private final IntFunction<Server> serverAtPort;
    private final Map<Row, String> renamed = new HashMap<>();

    Client(IntFunction<Server> serverAtPort) {
        this.serverAtPort = serverAtPort;
    }

    String key(Row row) {
        return renamed.getOrDefault(row, row.key());
    }

    void rename(Row row, String key) {
        renamed.put(row, key);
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
        List<RespReply> all = to.call(commands.stream().flatMap(List::stream).toList());
        List<Replies> replies = new ArrayList<>();
        Map<Server, List<Integer>> redirected = new HashMap<>();
        int at = 0;
        for (int i : IntStream.range(0, turns.size()).toArray()) {
            List<RespReply> own = all.subList(at, at + commands.get(i).size());
            at += own.size();
            replies.add(Replies.of(commands.get(i), own, key(turns.get(i).row)));
            own.stream()
                    .filter(reply -> reply.isError() && reply.text().startsWith("MOVED "))
                    .findFirst()
                    .map(moved ->
                            Integer.parseInt(moved.text().substring(moved.text().lastIndexOf(':') + 1)))
                    .ifPresent(port -> redirected
                            .computeIfAbsent(serverAtPort.apply(port), _ -> new ArrayList<>())
                            .add(i));
        }
        redirected.forEach((owner, places) -> {
            List<Replies> again =
                    pipeline(owner, places.stream().map(turns::get).toList());
            IntStream.range(0, places.size()).forEach(i -> replies.set(places.get(i), again.get(i)));
        });
        return replies;
    }

    /** Returns a turn's commands as a server gets them. The first one selects the row's database. */
    List<List<String>> commands(Turn turn) {
        return turn.row.select().and(turn.step).named(key(turn.row), turn.row.name);
    }
}
