package dev.torc.settings;

import static dev.torc.settings.Spec.used;

/** How much a new stream remembers of the messages that XADD IDMP adds. XCFGSET changes that for one stream. */
public final class ProducerSettings extends SettingGroup {
    public final NumberSetting durationS =
            number(used("stream-idmp-duration", "Seconds that a new stream retains an idempotent ID"), 100, 1, 86_400);
    public final NumberSetting maxSize = number(
            used("stream-idmp-maxsize", "Idempotent IDs that a new stream retains per producer"), 100, 1, 10_000);

    ProducerSettings() {
        super("Stream producers");
    }
}
