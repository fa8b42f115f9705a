package dev.torc.app.warmup;

import java.io.Closeable;
import java.io.IOException;
import java.net.SocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;

/**
 * Plays the {@link Play} against a server, whose data and settings it changes at will. One thread uses it.
 *
 * <p>The JVM notes which branches a method takes only until it compiles the method for good. So the rounds are short,
 * and each has all kinds of requests under other settings.
 */
public final class Rehearsal implements Closeable {
    /** Number of batches that are made up. Later rounds send them again, which costs less than new ones. */
    private static final int BATCHES = 6_000;

    private static final int CLIENTS = 4;
    private static final int TURNS_OF_ROUND = 100;

    /** Possible numbers of lines in a batch. Each is chosen equally often, so 1 is the most frequent. */
    private static final int[] PIPELINES = {1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 2, 3, 8, 16, 16, 70};

    /** Decides when the rehearsal goes on. */
    public interface Pace {
        /** Called every few requests. Waits as long as it likes; returns false to end the rehearsal. */
        boolean goesOn() throws InterruptedException;
    }

    private final List<Entrance> entrances;
    private final Play play = Play.read();

    /** A fixed seed: every rehearsal sends the same requests. */
    private final Random random = new Random(1);

    private final Placeholders blanks = new Placeholders(random, play.scripts());
    private final List<Batch> batches = new ArrayList<>();
    private final Deque<Actor> clients = new ArrayDeque<>();
    private final Deque<Actor> listeners = new ArrayDeque<>();
    private int sentBatches;

    public Rehearsal(SocketAddress server) {
        this(List.of(new Entrance(server, null)));
    }

    /** @param entrances ways into one server; each new client takes one at random */
    Rehearsal(List<Entrance> entrances) {
        this.entrances = entrances;
    }

    /** Plays so many rounds. Returns false if the pace ended them early. */
    public boolean play(int rounds, Pace pace) throws IOException, InterruptedException {
        try (Actor director = new Actor(entrances.getFirst())) {
            direct(director, play.first(), 0);
            for (int round = 0; round < rounds; round++) {
                direct(director, play.round(), round);
                replace(clients, CLIENTS, play.greetings(), round);
                replace(listeners, 2, play.listeners(), round);
                for (int turn = 0; turn < TURNS_OF_ROUND; turn++) {
                    if (!pace.goesOn()) {
                        return false;
                    }
                    turn();
                }
            }
        }
        return true;
    }

    private void direct(Actor director, List<Line> lines, int round) throws IOException {
        for (Line line : lines) {
            director.send(line.commands(alternatives -> round % alternatives, blanks));
            director.awaitReplies();
        }
    }

    /** Connects a client that begins with the round's line. The oldest one leaves if there are too many. */
    private void replace(Deque<Actor> actors, int most, List<Line> lines, int round) throws IOException {
        if (actors.size() == most) {
            actors.remove().close();
        }
        actors.add(new Actor(entrances.get(random.nextInt(entrances.size()))));
        actors.getLast().send(lines.get(round % lines.size()).commands(random::nextInt, blanks));
    }

    private void turn() throws IOException {
        for (Actor client : clients) {
            client.send(nextBatch());
        }
        for (Actor client : clients) {
            client.awaitReplies();
        }
        for (Actor listener : listeners) {
            listener.listen();
        }
    }

    private Batch nextBatch() {
        if (batches.size() < BATCHES) {
            List<List<String>> commands = new ArrayList<>();
            for (int lines = PIPELINES[random.nextInt(PIPELINES.length)]; lines > 0; lines--) {
                Line line = play.requests().get(random.nextInt(play.requests().size()));
                commands.addAll(line.commands(random::nextInt, blanks));
            }
            batches.add(Batch.of(commands));
        }
        return batches.get(sentBatches++ % BATCHES);
    }

    @Override
    public void close() throws IOException {
        batches.forEach(Batch::close);
        while (!clients.isEmpty()) {
            clients.remove().close();
        }
        while (!listeners.isEmpty()) {
            listeners.remove().close();
        }
    }
}
