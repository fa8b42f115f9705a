package dev.torc.commands.feature.caching;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.client.QuotaOwner;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.stats.RegionWait;
import dev.torc.commands.feature.users.User;
import dev.torc.commands.feature.users.Users;
import dev.torc.protocol.reply.Reply;
import dev.torc.store.Change.Cause;
import dev.torc.store.InvalidationRequest;
import dev.torc.store.Invalidations;
import dev.torc.store.hashing.TagHash;
import dev.torc.store.notes.Notes;
import java.util.List;

/** INVALIDATE: makes keys miss by a tag or by a pattern of their names. */
final class Invalidate {
    private static final StateKey<Call, NamedTags> NAMED_TAGS = new StateKey<>(NamedTags::new);

    /** The tags of the INVALIDATE TAG that an event loop runs. */
    private record NamedTags(Call call) implements InvalidationRequest {
        private static final int FIRST = 2;

        @Override
        public int count() {
            return call.count() - FIRST;
        }

        @Override
        public long tag(int index) {
            return Tags.hash(call, FIRST + index);
        }

        @Override
        public Cause cause() {
            return Cause.COMMAND;
        }

        @Override
        public long nowMs() {
            return call.nowMs();
        }
    }

    private Invalidate() {}

    /** INVALIDATE TAG. Takes effect at once, however many keys have the tag. Locks as it goes. */
    static void tag(Call call) {
        if (!RegionWait.isUnderWay(call.client())) {
            call.keyspace().invalidations().invalidate(call.states().get(NAMED_TAGS));
            ScriptInvalidations.passOn(call);
        }
        if (call.client().forOneShard() || !RegionWait.isAskedFor(call)) {
            call.reply().ok();
        } else {
            RegionWait.replyWhenConfirmed(call);
        }
    }

    /** INVALIDATE FAMILY. Ends the keys with a tag of one family. It locks all partitions, so it takes only one. */
    static void family(Call call) {
        long family = call.is(2, "*") ? TagHash.ALL_FAMILIES : TagHash.familyOf(Tags.hash(call, 2));
        call.keyspace().invalidations().invalidate(_ -> family, 1, Cause.COMMAND, call.nowMs());
        ScriptInvalidations.passOn(call);
        call.reply().ok();
    }

    /** TORC SAW number: learns the number of an invalidation on another shard, and replies with the last one here. */
    static void saw(Call call) {
        Invalidations invalidations = call.keyspace().invalidations();
        if (call.isInteger(2) && invalidations.saw(call.integer(2))) {
            call.reply().integer(invalidations.last());
        } else {
            call.reply().error(CachingErrors.BAD_NUMBER);
        }
    }

    /** INVALIDATE MATCH. Deletes keys in the background. All partitions are locked. */
    static void match(Call call) {
        if (call.length(2) > PatternInvalidations.PATTERN_MAX) {
            call.reply().error(CachingErrors.PATTERN_TOO_LONG);
        } else if (PatternInvalidations.of(call.server())
                .add(QuotaOwner.of(call.client()), call.db(), call.bytes(2), call.nowMs())) {
            call.reply().ok();
        } else if (call.keyspace().notes().of(Notes.MATCH).size() < PatternSenders.OF_ANYBODY) {
            call.reply().error(CachingErrors.NO_ROOM_FOR_PATTERN);
        } else {
            call.reply().error(CachingErrors.TOO_MANY_PATTERNS);
        }
    }

    /** INVALIDATE ALL: FLUSHALL on all shards of a cluster. */
    static void all(Call call) {
        for (int db = 0; db < call.keyspace().databases(); db++) {
            call.keyspace().flush(db);
        }
        call.server().persistence().flushed();
        call.reply().ok();
    }

    static void status(Call call) {
        User user = Users.of(call.server()).limiting(call.client());
        List<PatternInvalidations.Progress> patterns = PatternInvalidations.of(call.server()).progress().stream()
                .filter(each -> user == null || user.maySeePattern(each.db(), each.pattern()))
                .toList();
        Reply reply = call.reply();
        reply.map(2);
        reply.field("tags", call.keyspace().invalidations().figures().remembered());
        reply.bulk("patterns");
        reply.array(patterns.size());
        for (PatternInvalidations.Progress each : patterns) {
            reply.map(4);
            reply.bulk("pattern");
            reply.bulk(each.pattern());
            reply.field("db", each.db());
            reply.field("percent", each.percent());
            reply.field("deleted", each.deleted());
        }
    }
}
