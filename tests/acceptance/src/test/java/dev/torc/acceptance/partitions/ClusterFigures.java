package dev.torc.acceptance.partitions;

import dev.torc.acceptance.partitions.History.Way;
import java.util.EnumMap;
import java.util.LongSummaryStatistics;
import java.util.Map;

/** The figures of a cluster's run, with the ages of the values that were read. */
final class ClusterFigures extends Figures {
    private final Map<Way, LongSummaryStatistics> ages = new EnumMap<>(Way.class);

    void read(Way way, long ageNs) {
        ages.computeIfAbsent(way, _ -> new LongSummaryStatistics()).accept(ageNs);
    }

    String tables() {
        StringBuilder text = new StringBuilder(tables("until all clients write again"));
        text.append('\n').append(head("read from", "reads", "oldest value", "bound"));
        ages.forEach((way, age) ->
                text.append(row(way.text, age.getCount(), Time.seconds(age.getMax()), way.bound.toSeconds() + " s")));
        return text.toString();
    }
}
