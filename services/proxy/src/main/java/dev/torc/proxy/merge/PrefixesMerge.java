package dev.torc.proxy.merge;

import dev.torc.memory.Memory;
import dev.torc.prefixes.PrefixReport;
import dev.torc.protocol.client.RespClient;
import dev.torc.protocol.reply.BufferPool;
import dev.torc.protocol.reply.Bytes;
import dev.torc.proxy.resp.Answer;
import dev.torc.store.prefixes.Figure;
import dev.torc.store.prefixes.Prefix;
import dev.torc.store.prefixes.PrefixTotals.Sums;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Sums the nodes' replies to TORC PREFIXES. A node that fails is listed as missing, unless all do.
 *
 * @param nodes the address of each part's node
 * @param isUnmerged whether the client has asked to keep the rows of small prefixes
 */
public record PrefixesMerge(List<String> nodes, boolean isUnmerged, boolean resp3) {
    public Merge begin(BufferPool pool) {
        return new PartReplies(pool, nodes.size(), this::write);
    }

    private boolean write(PartReplies replies, Bytes output) {
        if (IntStream.range(0, replies.parts()).allMatch(replies::isError)) {
            return replies.writePart(0, output);
        }
        PrefixReport report = new PrefixReport();
        for (int i = 0; i < replies.parts(); i++) {
            InputStream bytes = new ByteArrayInputStream(Memory.toArray(replies.address(i), replies.length(i)));
            try (RespClient reader = new RespClient(bytes, OutputStream.nullOutputStream(), bytes)) {
                report.add(nodes.get(i), reader.next());
            } catch (IOException e) {
                report.addFailure(nodes.get(i), e);
            }
        }
        return output.append(answer(report));
    }

    private byte[] answer(PrefixReport report) {
        List<Map.Entry<Prefix, Sums>> rows =
                isUnmerged ? report.totals().unmerged() : report.totals().rows();
        Answer answer = new Answer(resp3)
                .map(3)
                .bulk("nodes")
                .integer(nodes.size())
                .bulk("prefixes")
                .array(rows.size());
        for (Map.Entry<Prefix, Sums> row : rows) {
            answer.map(2 + Figure.values().length)
                    .bulk("prefix")
                    .bulk(latin1(row.getKey().text()));
            answer.bulk("database").integer(row.getKey().db());
            for (Figure figure : Figure.values()) {
                answer.bulk(figure.field()).integer(row.getValue().get(figure));
            }
        }
        answer.bulk("missing").array(report.missing().size());
        for (PrefixReport.Missing node : report.missing()) {
            answer.map(2).bulk("node").bulk(node.address()).bulk("reason").bulk(latin1(node.reason()));
        }
        return answer.bytes();
    }

    /** An {@link Answer} takes a character for each byte. */
    private static String latin1(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }
}
