package dev.torc.replay.trace;

import dev.torc.replay.workload.TraceRequest;

/**
 * Reads the traces of the ARC paper: {@code start blocks ignored number}, reads of consecutive disk blocks of 512
 * bytes. Each read is one request here, with its first block as the key. The paper counts every block as a request.
 */
final class ArcLines implements LineParser {
    private static final int BLOCK_BYTES = 512;

    @Override
    public TraceRequest parse(String line) {
        String[] words = line.strip().split("[ \t]+", -1);
        if (words.length != 4) {
            throw new IllegalArgumentException(words.length
                    + " words (expected: 4: first block, number of blocks, an ignored one, request number)");
        }
        Fields.number("first block", words[0], Long.MAX_VALUE);
        long blocks = Fields.number("number of blocks", words[1], TraceRequest.MAX_SIZE / BLOCK_BYTES);
        return TraceRequest.fetch(words[0], (int) blocks * BLOCK_BYTES, 0);
    }
}
