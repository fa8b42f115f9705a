package dev.torc.commands.feature.region;

import dev.torc.protocol.reply.ErrorReply;

/** Texts of errors that commands about regions send. */
final class RegionErrors {
    static final ErrorReply NO_REGION = ErrorReply.of(
            "ERR this server has no region (expected: the settings regions and region, like eu=1 us=2 and eu)");

    /** Begins the error for an event that was not applied. The key is forgotten, so the event need not come again. */
    static final String FORGOTTEN = "FORGOTTEN ";

    static final String BAD_EVENT = "this is no event that this version knows (expected: what REGION CHANGED"
            + " returned in another region, unchanged)";
    static final String OTHER_MODE =
            "one region replicates this key and the other does not (expected: the same region-replicate in both)";
    static final ErrorReply BAD_PAIRS =
            ErrorReply.of("ERR a key without its event (expected: one or more pairs of a key and an event)");
    static final ErrorReply BAD_FORGET = ErrorReply.of(
            "ERR what to forget (expected: TAG and hashes of tags, or SLOTS, the first and last slot, and perhaps TAGGED)");
    static final ErrorReply BAD_INVALIDATION =
            ErrorReply.of("ERR hashes and numbers (expected: pairs of integers, each number from 0 to 2^60 - 1)");
    static final ErrorReply BAD_TAG = ErrorReply.of("ERR hash of a tag (expected: a number of 32 bits)");
    static final ErrorReply BAD_SLOTS =
            ErrorReply.of("ERR hash slots (expected: the first and the last of at most 256 slots, 0 to 16383)");

    static final ErrorReply OTHER_RULES = ErrorReply.of("CHANGED the placement rules or their shards are not as the"
            + " relay assumes. If this persists, upgrade the relay");

    static final ErrorReply BAD_SLOT = ErrorReply.of("ERR hash slot (expected: 0 to 16383)");
    static final ErrorReply BAD_SLOT_SET = ErrorReply.of("ERR slots (expected: like 0-99,200, from 0 to 16383)");
    static final ErrorReply BAD_CURSOR =
            ErrorReply.of("ERR cursor (expected: 0, or the one that this command has returned last for the slot)");

    private RegionErrors() {}
}
