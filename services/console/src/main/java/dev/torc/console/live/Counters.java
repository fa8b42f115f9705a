package dev.torc.console.live;

import dev.torc.nodes.LoadMeter;
import dev.torc.protocol.client.InfoReply;
import dev.torc.protocol.client.RespValue;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a node has counted since its start, at one moment.
 *
 * @param info the fields of INFO
 * @param calls commands on data
 * @param latencies how many of them took up to so many microseconds; the counts add up from bound to bound
 */
record Counters(long nanos, InfoReply info, long calls, TreeMap<Long, Long> latencies) {
    /** @param histogram reply to LATENCY HISTOGRAM, or an error from a server that does not have it */
    static Counters read(long nanos, RespValue info, RespValue histogram) throws IOException {
        InfoReply fields = InfoReply.parse(info.text());
        long calls = 0;
        TreeMap<Long, Long> byBound = new TreeMap<>();
        if (histogram.isError()) {
            return new Counters(nanos, fields, -1, byBound);
        }
        for (int i = 0; i + 1 < histogram.items().size(); i += 2) {
            RespValue command = histogram.item(i + 1);
            RespValue count = command.get("calls");
            RespValue buckets = command.get("histogram_usec");
            if (count == null
                    || buckets == null
                    || LoadMeter.isAboutTheServer(histogram.item(i).text())) {
                continue;
            }
            calls += count.integer();
            long before = 0;
            for (int j = 0; j + 1 < buckets.items().size(); j += 2) {
                long upTo = buckets.item(j + 1).integer();
                byBound.merge(buckets.item(j).integer(), upTo - before, Long::sum);
                before = upTo;
            }
        }
        return new Counters(nanos, fields, calls, byBound);
    }

    long number(String field) {
        return info.number(field);
    }

    /** Returns how many keys all databases have. */
    long keys() {
        long keys = 0;
        for (Map.Entry<String, String> field : info.fields().entrySet()) {
            if (field.getKey().matches("db[0-9]+") && field.getValue().startsWith("keys=")) {
                String count = field.getValue().substring(5).split(",", 2)[0];
                keys += count.matches("[0-9]{1,18}") ? Long.parseLong(count) : 0;
            }
        }
        return keys;
    }
}
