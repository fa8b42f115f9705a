package dev.torc.commands.data.bloom;

import dev.torc.protocol.reply.ErrorReply;
import dev.torc.values.bloom.BloomFilter;
import dev.torc.values.bloom.Sizing;

/** Texts of errors that the BF commands send. Those of Redis have its words, and some of these have no code. */
final class BloomErrors {
    private BloomErrors() {}

    static final String NOT_FOUND = "ERR not found";
    static final String EXISTS = "ERR item exists";
    static final String FULL = "ERR non scaling filter is full";
    static final ErrorReply UNKNOWN_FIELD = ErrorReply.of("Invalid information value");

    static final String RESERVE_RATE = "ERR bad error rate";
    static final String RESERVE_RATE_RANGE = "ERR error rate must be in the range (0.000000, 1.000000)";
    static final String RESERVE_CAPACITY = "ERR bad capacity";
    static final String RESERVE_CAPACITY_RANGE = "ERR capacity must be in the range [1, " + Sizing.CAPACITY_MAX + "]";
    static final String RESERVE_NO_EXPANSION = "ERR no expansion";
    static final String RESERVE_EXPANSION = "ERR bad expansion";
    static final String RESERVE_EXPANSION_RANGE =
            "ERR expansion must be in the range [0, " + Sizing.EXPANSION_MAX + "]";
    static final String RESERVE_CANNOT_EXPAND = "Nonscaling filters cannot expand";

    static final String INSERT_RATE = "Bad error rate";
    static final String INSERT_CAPACITY = "Bad capacity";
    static final String INSERT_EXPANSION = "Bad expansion";
    static final String INSERT_UNKNOWN = "Unknown argument received";

    static final String TOO_LARGE = "ERR could not create filter: it would have more than "
            + (BloomFilter.BYTES_MAX >> 20) + " MB. Divide the items among several keys";
    static final String CANNOT_GROW = "ERR problem inserting into filter: it cannot grow beyond "
            + (BloomFilter.BYTES_MAX >> 20) + " MB or " + Sizing.LAYERS_MAX
            + " layers. Recreate it with a larger capacity, or use several keys";
    static final String NO_CHUNKS = "ERR Torc's Bloom filters differ from Redis's, so there are no chunks to exchange."
            + " Use DUMP and RESTORE between Torc servers, or add the items again";
}
