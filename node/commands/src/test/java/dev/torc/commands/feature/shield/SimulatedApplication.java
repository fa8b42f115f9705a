package dev.torc.commands.feature.shield;

import dev.torc.commands.feature.shield.Behaviour.Connections;
import dev.torc.commands.feature.shield.Behaviour.Reads;
import dev.torc.commands.feature.shield.ShieldedServer.Connection;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The readers, the writer and the database row of one key, a millisecond at a time. */
final class SimulatedApplication {
    int loads;
    int staleReads;

    /** The longest time for which a value was served after the last commit that it lacks. */
    int stalestMs;

    /** How often GET missed a key that EXISTS had just found, although nothing had deleted it. */
    int contradictions;

    private final ShieldedServer server;
    private final String key;
    private final Behaviour behaviour;
    private final SplittableRandom random;
    private final SplittableRandom ofWriter;
    private final Deque<Connection> pool = new ArrayDeque<>();
    private final List<Caller> callers;
    private final Connection ofOwnWriter;

    /** When each version was replaced by the next. */
    private final List<Integer> replacedMs = new ArrayList<>();

    private int visibleVersion;
    private int nowMs;
    private @Nullable Caller lockHolder;

    private enum Next {
        READ,
        FIRST_REPLY,
        LOCK,
        SECOND_REPLY,
        STORE
    }

    SimulatedApplication(ShieldedServer server, String key, Behaviour behaviour, long seed) {
        this.server = server;
        this.key = key;
        this.behaviour = behaviour;
        this.random = new SplittableRandom(seed);
        this.ofWriter = random.split();
        this.ofOwnWriter = server.connect();
        this.callers = Stream.generate(Caller::new).limit(behaviour.readers()).toList();
    }

    int commits() {
        return replacedMs.size();
    }

    void step() {
        nowMs++;
        if (behaviour.changeEveryMs() > 0 && ofWriter.nextInt(behaviour.changeEveryMs()) == 0) {
            replacedMs.add(nowMs);
            send(ofOwnWriter, behaviour.writesThrough() ? set(commits()) : "del " + key);
        }
        while (visibleVersion < commits() && replacedMs.get(visibleVersion) + behaviour.lagMs() <= nowMs) {
            visibleVersion++;
        }
        for (Caller caller : callers) {
            if (nowMs >= caller.wakeMs) {
                caller.step();
            }
        }
    }

    private String set(int version) {
        return "set " + key + " " + version + "/" + (behaviour.hasTimestamps() ? nowMs : 0) + " px "
                + behaviour.ttlMs();
    }

    private String send(Connection own, String request) {
        Connection connection = take(own);
        pool.push(connection);
        return connection.send(request);
    }

    private Connection take(Connection own) {
        Connection pooled = pool.poll();
        if (behaviour.connections() == Connections.DEDICATED) {
            return own;
        }
        Connection taken = pooled == null ? server.connect() : pooled;
        taken.pipelines(behaviour.connections() == Connections.MULTIPLEXED);
        return taken;
    }

    private final class Caller {
        private final Connection own =
                behaviour.connections() == Connections.DEDICATED ? server.connect() : ofOwnWriter;
        private Connection reading = own;
        private Next next = Next.READ;
        private int wakeMs = random.nextInt(2 * behaviour.pauseMs());
        private int version;

        void step() {
            switch (next) {
                case READ -> read();
                case FIRST_REPLY, SECOND_REPLY -> takeReply();
                case LOCK -> {
                    if (lockHolder == null) {
                        lockHolder = this;
                        get(Next.SECOND_REPLY);
                    }
                }
                case STORE -> {
                    if (random.nextInt(100) >= behaviour.abandonedPercent()) {
                        send(own, set(version) + (behaviour.fillsWithNx() ? " nx" : ""));
                    }
                    finish();
                }
            }
        }

        private void read() {
            if (behaviour.reads() == Reads.AFTER_EXISTS
                    && send(own, "exists " + key).equals(":0")) {
                load();
            } else {
                get(Next.FIRST_REPLY);
            }
        }

        private void get(Next then) {
            version = visibleVersion;
            next = then;
            reading = take(own);
            reading.send("get", key);
            takeReply();
        }

        private void takeReply() {
            if (reading.waits()) {
                return;
            }
            String reply = reading.reply();
            pool.push(reading);
            if (!reply.equals(ShieldedServer.MISS)) {
                hit(Integer.parseInt(reply.substring(0, reply.indexOf('/'))));
            } else if (next == Next.FIRST_REPLY && behaviour.reads() == Reads.TWICE) {
                get(Next.SECOND_REPLY);
            } else if (next == Next.FIRST_REPLY && behaviour.reads() == Reads.TWICE_UNDER_LOCK) {
                next = Next.LOCK;
            } else {
                contradictions += behaviour.reads() == Reads.AFTER_EXISTS ? 1 : 0;
                load();
            }
        }

        private void hit(int cachedVersion) {
            if (cachedVersion < version) {
                staleReads++;
                stalestMs = Math.max(stalestMs, nowMs - replacedMs.get(version - 1));
            }
            finish();
        }

        private void load() {
            loads++;
            version = visibleVersion;
            next = Next.STORE;
            int ms = random.nextInt(behaviour.loadMs() * 3 / 4, behaviour.loadMs() * 5 / 4 + 1);
            wakeMs = nowMs + (random.nextInt(100) < behaviour.slowPercent() ? 15 * ms : ms);
        }

        private void finish() {
            lockHolder = lockHolder == this ? null : lockHolder;
            next = Next.READ;
            wakeMs = nowMs + random.nextInt(2 * behaviour.pauseMs());
        }
    }
}
