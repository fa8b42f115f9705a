package dev.torc.commands.feature.caching;

import dev.torc.protocol.reply.ErrorReply;

/** Texts of errors that commands on tags, leases and invalidations send. Those of Redis have its words. */
final class CachingErrors {
    private CachingErrors() {}

    static final ErrorReply BAD_NUMBER =
            ErrorReply.of("ERR number of an invalidation (expected: from 0 to that of a clock that is a week ahead)");
    static final ErrorReply BAD_TAG_COUNT =
            ErrorReply.of("ERR number of tags (expected: 1 to 50, followed by that many tags)");

    static final ErrorReply TOO_MANY_TAGS = ErrorReply.of("ERR too many tags (expected: at most 50 per key)");

    static final ErrorReply BAD_WAIT = ErrorReply.of("ERR WAIT (expected: 0 to 600000 milliseconds)");

    static final ErrorReply BAD_LEASE = ErrorReply.of("ERR LEASE (expected: 1 to 600000 milliseconds)");

    static final ErrorReply PATTERN_TOO_LONG = ErrorReply.of("ERR pattern too long (expected: at most 494 bytes)");

    static final ErrorReply NOT_DELETED_YET = ErrorReply.of(
            "STALE INVALIDATE MATCH has outdated a key, which cannot be deleted while writes are paused or refused");

    static final ErrorReply NO_ROOM_FOR_PATTERN =
            ErrorReply.of("ERR no room for another pattern (expected: fewer functions)");

    static final ErrorReply TOO_MANY_PATTERNS =
            ErrorReply.of("ERR 100 patterns are waiting already. INVALIDATE STATUS shows them.");
}
