package dev.torc.commands.work;

import com.sun.management.ThreadMXBean;
import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeProcess;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.feature.cluster.OneNode;
import dev.torc.commands.work.WorkCase.Line;
import dev.torc.commands.work.WorkCase.Repeat;
import dev.torc.commands.work.counter.Steps;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/** Plays cases in a JVM that has the {@link CountingClasses}, and writes the work of each line into a file. */
final class WorkPlayer implements AutoCloseable {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private final CommandFixture commands = new CommandFixture();
    private final List<Client> clients = new ArrayList<>();
    private final int n;
    private String lastReply = "";

    private WorkPlayer(int n) {
        this.n = n;
        commands.server().process(new FakeProcess());
    }

    /** @param args the file for the results, n, and a text that the titles of the cases contain */
    public static void main(String[] args) throws IOException, URISyntaxException {
        int n = Integer.parseInt(args[1]);
        Properties results = new Properties();
        for (WorkCase played : WorkCase.all()) {
            if (played.title().contains(args[2])) {
                try {
                    play(played, n, new Properties()); // loading classes is work, too
                    play(played, n, results);
                    play(played, 10 * n, results);
                } catch (RuntimeException | AssertionError e) {
                    results.setProperty(played.title(), e.toString());
                }
            }
        }
        try (var out = Files.newOutputStream(Path.of(args[0]))) {
            results.store(out, null);
        }
    }

    /** Returns the name of a line's work in the results. A failure has the case's title as its name. */
    static String name(WorkCase played, int line, int n) {
        return played.title() + "/" + line + "/" + n;
    }

    private static void play(WorkCase played, int n, Properties results) {
        try (WorkPlayer player = new WorkPlayer(n)) {
            for (int i = 0; i < played.lines().size(); i++) {
                long work = player.play(played.lines().get(i));
                results.setProperty(name(played, i, n), String.valueOf(work));
            }
        }
    }

    private long play(Line line) {
        while (line.repeat() == Repeat.CLIENTS && clients.size() < n) {
            clients.add(commands.newClient());
        }
        long work = 0;
        for (int round = 1; round <= (line.repeat() == Repeat.ONCE ? 1 : n); round++) {
            Client by = line.repeat() == Repeat.CLIENTS ? clients.get(round - 1) : commands.client();
            String[] words = line.words(round, n);
            int last = List.of(words).indexOf("{reply}");
            if (last >= 0) {
                words[last] = lastReply.substring(lastReply.indexOf('\n') + 1, lastReply.length() - 2);
            }
            long before = workSoFar();
            String reply = run(by, words);
            work += workSoFar() - before;
            lastReply = reply;
            if (reply.startsWith("-")) {
                throw new AssertionError(line.text() + " gets " + reply.strip() + " in round " + round + " of " + n);
            }
        }
        return work;
    }

    private String run(Client by, String[] words) {
        switch (words[0]) {
            case "HEAR" -> {
                String reply = commands.heard(by);
                return reply.isEmpty() ? "-no reply" : reply;
            }
            case "DISCONNECT" -> commands.disconnect(by);
            case "BE-CLUSTER" -> commands.server().cluster(OneNode.cluster());
            case "ADVANCE" -> {
                commands.advance(Long.parseLong(words[1]));
                commands.endWaits();
            }
            default -> {
                return commands.run(by, words);
            }
        }
        return "";
    }

    private static long workSoFar() {
        return Steps.count() + THREADS.getCurrentThreadAllocatedBytes() / Steps.BYTES_A_STEP;
    }

    @Override
    public void close() {
        commands.close();
    }
}
