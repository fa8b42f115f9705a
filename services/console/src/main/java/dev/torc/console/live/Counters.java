package dev.torc.console.live;

import dev.torc.nodes.LoadMeter;
import dev.torc.nodes.NodeClient;
import dev.torc.protocol.client.InfoReply;
import dev.torc.protocol.client.RespValue;
import java.io.IOException;
import java.util.TreeMap;

/**
 * What a node has counted since its start, at one moment.
 *
 * @param info the fields of INFO
 * @param keys number of keys in all databases
 * @param calls commands on data; -1 if the server does not count them
 * @param latencies how many of them took up to so many microseconds; the counts add up from bound to bound
 */
record Counters(long nanos, InfoReply info, long keys, long calls, TreeMap<Long, Long> latencies) {
    /** @param histogram reply to LATENCY HISTOGRAM, or an error from a server that does not have it */
    static Counters read(long nanos, RespValue info, RespValue histogram) throws IOException {
        InfoReply fields = InfoReply.parse(info.text());
        long keys = NodeClient.databasesIn(info.text()).values().stream().reduce(0L, Long::sum);
        long calls = info.text().contains("# Commandstats") ? LoadMeter.operations(info.text()) : -1;
        TreeMap<Long, Long> byBound = new TreeMap<>();
        if (histogram.isError()) {
            return new Counters(nanos, fields, keys, calls, byBound);
        }
        for (int i = 0; i + 1 < histogram.items().size(); i += 2) {
            RespValue command = histogram.item(i + 1);
            RespValue buckets = command.get("histogram_usec");
            if (buckets == null || LoadMeter.isAboutTheServer(histogram.item(i).text())) {
                continue;
            }
            long before = 0;
            for (int j = 0; j + 1 < buckets.items().size(); j += 2) {
                long upTo = buckets.item(j + 1).integer();
                byBound.merge(buckets.item(j).integer(), upTo - before, Long::sum);
                before = upTo;
            }
        }
        return new Counters(nanos, fields, keys, calls, byBound);
    }

    long number(String field) {
        return info.number(field);
    }
}
