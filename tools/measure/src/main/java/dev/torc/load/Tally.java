package dev.torc.load;

import dev.torc.load.report.ErrorTexts;
import dev.torc.load.report.Latency;
import dev.torc.protocol.client.RespType;
import java.util.List;

/** Counts and latencies of each request of a mix. One thread fills a tally; then all are added up. */
final class Tally {
    /** The replies to one request of the mix, or to all. */
    static final class Row {
        final String name;
        final Latency latency = new Latency();
        long nulls;
        long errors;

        private Row(String name) {
            this.name = name;
        }

        private void add(Row other) {
            latency.add(other.latency);
            nulls += other.nulls;
            errors += other.errors;
        }
    }

    private final List<Row> rows;
    private final ErrorTexts errorTexts = new ErrorTexts();

    /** MOVED replies that were followed. They count as neither answers nor errors. */
    long redirects;

    Tally(List<String> names) {
        rows = names.stream().map(Row::new).toList();
    }

    void reply(int request, RespType kind, long latencyNanos) {
        Row row = rows.get(request);
        row.latency.record(latencyNanos);
        if (kind == RespType.NULL) {
            row.nulls++;
        } else if (kind.isError()) {
            row.errors++;
        }
    }

    void add(Tally other) {
        for (int i = 0; i < rows.size(); i++) {
            rows.get(i).add(other.rows.get(i));
        }
        errorTexts.add(other.errorTexts);
        redirects += other.redirects;
    }

    List<Row> rows() {
        return rows;
    }

    /** Returns the replies to all requests together. */
    Row total() {
        Row total = new Row("total");
        rows.forEach(total::add);
        return total;
    }

    ErrorTexts errorTexts() {
        return errorTexts;
    }
}
