package dev.torc.settings;

import static dev.torc.settings.Spec.used;

/** How much a new stream remembers of the messages that XADD IDMP adds. XCFGSET changes that for one stream. */
public final class ProducerSettings extends SettingGroup {
    public final NumberSetting durationS = number(
            used("stream-idmp-duration", "Seconds for which a new stream remembers an idempotent id"), 100, 1, 86_400);
    public final NumberSetting maxSize = number(
            used("stream-idmp-maxsize", "Idempotent ids that a new stream remembers for each producer"),
            100,
            1,
            10_000);

    ProducerSettings() {
        super("Producers of streams");
    }
}
