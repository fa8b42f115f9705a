package dev.torc.proxy.client;

import dev.torc.commands.feature.cluster.ClusterCursor;
import dev.torc.commands.feature.hosting.ScanCursor;
import dev.torc.protocol.reply.Errors;
import dev.torc.proxy.merge.ScanPage;
import dev.torc.proxy.resp.CommandWords;
import dev.torc.proxy.resp.Encoder;
import dev.torc.proxy.topology.Placement;
import dev.torc.proxy.topology.Shard;
import dev.torc.store.KeyspaceWalks;
import dev.torc.store.hashing.WholeDatabases;
import java.util.List;

/** Sends each call of SCAN to the node that its cursor names. {@link ScanPage} tells the two ways. */
final class KeyScans {
    private static final long DEFAULT_COUNT = 10;
    private static final long MALFORMED = -1;

    private final ClientLoop loop;
    private final Encoder encoder;

    KeyScans(ClientLoop loop) {
        this.loop = loop;
        this.encoder = new Encoder(loop.memory().pool());
    }

    boolean send(Client client, CommandWords words) {
        Placement placement = loop.placement();
        List<Shard> shards = placement.shards();
        if (shards.isEmpty() || shards.size() > ScanCursor.SHARDS_MAX) {
            return client.refuse(Errors.CLUSTER_DOWN);
        }
        long number;
        try {
            number = Long.parseUnsignedLong(words.text(1));
        } catch (NumberFormatException e) {
            return client.refuse("ERR invalid cursor");
        }
        ScanCursor cursor = ScanCursor.of(number);
        long count = count(words);
        boolean raisesCount = cursor.isRounded() && count != MALFORMED && count < ScanCursor.COUNT_IF_ROUNDED;
        encoder.command(words.count() + (raisesCount ? 2 : 0));

        ClientRequest request = new ClientRequest(client.queue());
        request.readOnly = true;
        request.needsPrimary = true;
        // Wrong options go with SCAN, so that the node names the mistake.
        boolean isOfRules = ScanCursor.isOfRules(number, shards.size());
        if (placement.isCluster() && (number == 0 || cursor.bySlots() || isOfRules) && count != MALFORMED) {
            int database = client.state().database;
            boolean isPinned = loop.proxy().whole().has(database);
            request.merge = ScanPage.ofSlots(isPinned, placement.connected().size(), shards.size());
            encoder.word("CLUSTERSCAN");
            if (isOfRules) {
                int mark = ScanCursor.ruleMarkOf(number);
                long position = ScanCursor.roundedForRules(number);
                request.group = slotOfRules(placement.homes().slotsOfRules(database), mark, position);
                encoder.word(
                        ClusterCursor.ofRules(mark, request.group, position).text());
            } else {
                request.group = isPinned
                        ? WholeDatabases.homeOf(database)
                        : (int) KeyspaceWalks.slotOfCursor(cursor.position());
                encoder.word(ClusterCursor.shortText(cursor.node(), request.group, cursor.position()));
            }
        } else {
            ScanCursor at = cursor.bySlots() ? ScanCursor.of(0) : cursor;
            int shard = Math.min(at.node(), shards.size() - 1);
            request.group = shards.get(shard).group();
            request.merge = ScanPage.ofShard(shard, shards.size());
            encoder.word("SCAN").word(Long.toString(at.position()));
        }
        encoder.words(words, 2, words.count());
        if (raisesCount) {
            encoder.word("COUNT").word(Integer.toString(ScanCursor.COUNT_IF_ROUNDED));
        }
        loop.dispatcher().send(client, request, encoder);
        return true;
    }

    private static int slotOfRules(int[] homes, int mark, long position) {
        int index = ScanCursor.ruleIndex(mark);
        if (index == ScanCursor.FIRST_PASS) {
            return (int) KeyspaceWalks.slotOfCursor(position);
        }
        return index < homes.length ? homes[index] : 0; // a node restarts a scan that does not fit
    }

    /** Returns the option COUNT, or {@link #MALFORMED} if any option is wrong. */
    private static long count(CommandWords words) {
        long count = words.count() % 2 == 0 ? DEFAULT_COUNT : MALFORMED;
        for (int i = 2; i < words.count() && count != MALFORMED; i += 2) {
            if (words.is(i, "count")) {
                count = positive(words.text(i + 1));
            } else if (!words.is(i, "match") && !words.is(i, "type")) {
                count = MALFORMED;
            }
        }
        return count;
    }

    private static long positive(String text) {
        try {
            long number = Long.parseLong(text);
            return number > 0 && Long.toString(number).equals(text) ? number : MALFORMED;
        } catch (NumberFormatException e) {
            return MALFORMED;
        }
    }
}
