package dev.torc.proxy.client;

import dev.torc.memory.Memory;
import dev.torc.protocol.reply.Errors;
import dev.torc.proxy.link.LinkKind;
import dev.torc.proxy.link.LinkTable;
import dev.torc.proxy.link.NodeLink;
import dev.torc.proxy.link.Request;
import dev.torc.proxy.resp.Answer;
import dev.torc.proxy.resp.CommandWords;
import dev.torc.proxy.resp.Encoder;
import dev.torc.proxy.topology.Shard;
import dev.torc.store.hashing.WholeDatabases;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Runs SELECT. Each database has shared connections of its own, so requests on the way still run in the former one. A
 * node is asked once whether there is such a database, and whether it is whole.
 */
final class SelectCommand {
    /** Finds the number of whole databases in a reply to CLUSTER SLOTS. */
    private static final Pattern WHOLE = Pattern.compile("\n" + WholeDatabases.FIELD + "\r\n\\$\\d\r\n(\\d{1,3})\r");

    private final ClientLoop loop;

    SelectCommand(ClientLoop loop) {
        this.loop = loop;
    }

    /** Returns false if the command must first wait for earlier replies. */
    boolean run(Client client, CommandWords words) {
        if (!words.isInteger(1)) {
            return client.refuse(Errors.NOT_AN_INTEGER);
        }
        int database = (int) words.integer(1);
        if (database != words.integer(1)) {
            return client.refuse(Errors.notBetween(Integer.MIN_VALUE, Integer.MAX_VALUE));
        }
        if (database < 0 || database >= LinkKind.DATABASES_MAX) {
            return client.refuse(Errors.DB_OUT_OF_RANGE);
        }
        if (database != client.state().database && client.mustWaitForAll()) {
            return false;
        }
        if (database < loop.proxy().databases() || loop.placement().isMemcached()) {
            enter(client, database);
            client.queue().answer(Answer.OK);
        } else {
            ask(client, words, database);
        }
        return true;
    }

    private static void enter(Client client, int database) {
        if (database != client.state().database) {
            client.state().database = database;
            client.tracking().restart();
        }
    }

    private void ask(Client client, CommandWords words, int database) {
        List<Shard> shards = loop.placement().shards();
        NodeLink link =
                shards.isEmpty() ? null : loop.links().open(shards.getFirst().primary(), LinkKind.of(false, false, 0));
        Encoder encoder = new Encoder(loop.memory().pool());
        boolean mayBeWhole = database >= WholeDatabases.FIRST;
        if (mayBeWhole) {
            encoder.command(2).word("CLUSTER").word("SLOTS");
        }
        encoder.all(words);
        if (link != null && encoder.sendTo(link, new Question(client, database, link), mayBeWhole ? 1 : 0)) {
            client.waitForNode();
        } else {
            if (link != null) {
                link.close();
            }
            boolean lacksMemory = !shards.isEmpty()
                    && loop.links().lacksMemoryFor(shards.getFirst().primary());
            client.refuse(lacksMemory ? "ERR " + LinkTable.NO_MEMORY : Errors.CLUSTER_DOWN.text());
        }
        encoder.clear();
    }

    /** SELECT on a connection that is of no other use. */
    private final class Question extends Request {
        private final Client client;
        private final int database;
        private final NodeLink link;
        private final boolean isMuted;

        /** The error that a cluster has replied to CLUSTER SLOTS, without which keys would go to the wrong nodes. */
        private @Nullable String refusal;

        Question(Client client, int database, NodeLink link) {
            this.client = client;
            this.database = database;
            this.link = link;
            this.isMuted = client.isMuted();
        }

        @Override
        protected void passed(long address, int replyLength) {
            String reply = Memory.toLatin1(address, replyLength);
            if (reply.startsWith("-") && loop.placement().isCluster()) {
                refusal = reply.substring(1).strip();
                return;
            }
            Matcher field = WHOLE.matcher(reply);
            long count = field.find() ? Long.parseLong(field.group(1)) : 0;
            loop.proxy().whole(new WholeDatabases(Math.min(count, WholeDatabases.COUNT_MAX)));
        }

        @Override
        protected void replied(long address, int replyLength) {
            release();
            if (Memory.getByte(address) == '-') {
                answer(Answer.error(Memory.toLatin1(address + 1, replyLength - 3)));
            } else if (refusal != null) {
                answer(Answer.error("ERR the proxy cannot ask whether the database is pinned: " + refusal));
            } else {
                loop.proxy().hasDatabase(database);
                enter(client, database);
                answer(Answer.OK);
            }
            link.close();
        }

        @Override
        protected void failed(Fate fate, String why) {
            release();
            answer(Answer.error("ERR not executed: " + why));
        }

        private void answer(byte[] reply) {
            if (!client.isEnding()) {
                if (!isMuted) {
                    client.queue().answer(reply);
                }
                client.nodeIsReady();
            }
        }
    }
}
