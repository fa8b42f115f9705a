package dev.torc.proxy.merge;

import dev.torc.memory.Memory;
import dev.torc.protocol.client.InfoReply;
import dev.torc.protocol.reply.Bytes;
import dev.torc.proxy.resp.Answer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Answers INFO NODES, which tells a client whether the primaries behind the proxy may have lost its writes, and whether
 * they have definitions to copy. It passes on nothing else of their INFO.
 */
final class NodesInfo {
    private static final List<String> DEFINITIONS = List.of(
            "number_of_libraries", "number_of_cached_scripts", "shield_stored_rules", "search_number_of_indexes");

    private NodesInfo() {}

    /** Makes one reply of the replies of all primaries to INFO. */
    static boolean merge(PartReplies replies, boolean resp3, Bytes output) {
        List<String> terms = new ArrayList<>();
        Map<String, Long> definitions = new TreeMap<>();
        long evicted = 0;
        for (int i = 0; i < replies.parts(); i++) {
            InfoReply info = InfoReply.parse(Memory.toLatin1(replies.address(i), replies.length(i)));
            terms.add(info.term());
            evicted += info.number("evicted_keys");
            DEFINITIONS.forEach(name -> definitions.merge(name, info.number(name), Math::max));
        }
        terms.sort(null);
        UUID digest = UUID.nameUUIDFromBytes(terms.toString().getBytes(StandardCharsets.ISO_8859_1));
        StringBuilder text =
                new StringBuilder("# Nodes\r\nprimaries_id:" + digest + "\r\nevicted_keys:" + evicted + "\r\n");
        definitions.forEach((name, count) -> text.append(name + ":" + count + "\r\n"));
        return output.append(new Answer(resp3).verbatim(text.toString()).bytes());
    }
}
