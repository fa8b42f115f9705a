package dev.torc.proxy.merge;

import dev.torc.memory.Memory;
import dev.torc.protocol.client.InfoReply;
import dev.torc.protocol.reply.Bytes;
import dev.torc.proxy.resp.Answer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Answers INFO NODES, which tells a client whether the primaries behind the proxy may have lost its writes. It passes
 * on nothing else of their INFO.
 */
final class NodesInfo {
    private NodesInfo() {}

    /** Makes one reply of the replies of all primaries to INFO. */
    static boolean merge(PartReplies replies, boolean resp3, Bytes output) {
        List<String> terms = new ArrayList<>();
        long evicted = 0;
        for (int i = 0; i < replies.parts(); i++) {
            InfoReply info = InfoReply.parse(Memory.toLatin1(replies.address(i), replies.length(i)));
            terms.add(info.term());
            evicted += info.number("evicted_keys");
        }
        terms.sort(null);
        UUID digest = UUID.nameUUIDFromBytes(terms.toString().getBytes(StandardCharsets.ISO_8859_1));
        String text = "# Nodes\r\nprimaries_id:" + digest + "\r\nevicted_keys:" + evicted + "\r\n";
        return output.append(new Answer(resp3).verbatim(text).bytes());
    }
}
