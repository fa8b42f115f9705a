package dev.torc.settings;

import static dev.torc.settings.Spec.own;
import static dev.torc.settings.Spec.used;

public final class ObservabilitySettings extends SettingGroup {
    public final NumberSetting slowlogSlowerThan = number(
            used("slowlog-log-slower-than", "Microseconds from which a command is slow; 0: every one, -1: none"),
            10000,
            -1,
            LONG_MAX);
    public final NumberSetting slowlogMaxLength =
            longCount(used("slowlog-max-len", "Slow commands remembered, at most 16 MB of them"), 128);
    public final NumberSetting slowlogArguments =
            number(used("slowlog-entry-max-argc", "Arguments that the logs keep of a command"), 32, 2, INT_MAX);
    public final NumberSetting slowlogArgumentBytes =
            bytes(used("slowlog-entry-max-string-len", "Bytes that they keep of each argument"), 128, 1, LONG_MAX);
    public final NumberSetting largeRequestBytes = bytes(
            used("commandlog-request-larger-than", "Bytes from which a request is large; -1: none is"),
            1 << 20,
            -1,
            LONG_MAX);
    public final NumberSetting largeRequestsMax = longCount(
            used("commandlog-large-request-max-len", "Large requests remembered, at most 16 MB of them"), 128);
    public final NumberSetting largeReplyBytes = bytes(
            used("commandlog-reply-larger-than", "Bytes from which a reply is large; -1: none is"),
            1 << 20,
            -1,
            LONG_MAX);
    public final NumberSetting largeRepliesMax = longCount(
            used("commandlog-large-reply-max-len", "Commands remembered for large replies, at most 16 MB of them"),
            128);
    public final NumberSetting latencyMonitorThreshold = longCount(
            used("latency-monitor-threshold", "Milliseconds from which LATENCY records an event; 0: none"), 0);
    public final BooleanSetting latencyTracking =
            flag(used("latency-tracking", "Keep a histogram of latencies for each command"), true);
    public final PercentilesSetting latencyPercentiles = add(
            new PercentilesSetting(used("latency-tracking-info-percentiles", "Percentiles of them that INFO shows")));

    public final ObjectivesSetting objectives = add(
            new ObjectivesSetting(
                    own(
                            "objectives",
                            "What you promise: any of availability (percent), hit-ratio (percent), p99 (microseconds). INFO and metrics show what is left of the error budgets")));

    ObservabilitySettings() {
        super("Slow log and latency");
    }
}
