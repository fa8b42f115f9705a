package dev.torc.settings;

import static dev.torc.settings.Spec.own;
import static dev.torc.settings.Spec.used;

public final class ObservabilitySettings extends SettingGroup {
    public final NumberSetting slowlogSlowerThan = number(
            used("slowlog-log-slower-than", "Slow log threshold in microseconds; 0: all commands, -1: off"),
            10000,
            -1,
            LONG_MAX);
    public final NumberSetting slowlogMaxLength =
            longCount(used("slowlog-max-len", "Slow log length, up to 16 MB"), 128);
    public final NumberSetting slowlogArguments =
            number(used("slowlog-entry-max-argc", "Arguments logged per command"), 32, 2, INT_MAX);
    public final NumberSetting slowlogArgumentBytes =
            bytes(used("slowlog-entry-max-string-len", "Bytes logged per argument"), 128, 1, LONG_MAX);
    public final NumberSetting largeRequestBytes = bytes(
            used("commandlog-request-larger-than", "Large request threshold in bytes; -1: off"), 1 << 20, -1, LONG_MAX);
    public final NumberSetting largeRequestsMax =
            longCount(used("commandlog-large-request-max-len", "Large request log length, up to 16 MB"), 128);
    public final NumberSetting largeReplyBytes = bytes(
            used("commandlog-reply-larger-than", "Large reply threshold in bytes; -1: off"), 1 << 20, -1, LONG_MAX);
    public final NumberSetting largeRepliesMax =
            longCount(used("commandlog-large-reply-max-len", "Large reply log length, up to 16 MB"), 128);
    public final NumberSetting latencyMonitorThreshold =
            longCount(used("latency-monitor-threshold", "LATENCY event threshold in milliseconds; 0: off"), 0);
    public final BooleanSetting latencyTracking =
            flag(used("latency-tracking", "Keep a latency histogram per command"), true);
    public final PercentilesSetting latencyPercentiles =
            add(new PercentilesSetting(used("latency-tracking-info-percentiles", "Latency percentiles shown in INFO")));

    public final ObjectivesSetting objectives = add(new ObjectivesSetting(own(
            "objectives",
            "SLOs: any of availability (percent), hit-ratio (percent), p99 (microseconds). INFO and"
                    + " metrics show the remaining error budgets")));

    ObservabilitySettings() {
        super("Slow log and latency");
    }
}
