package dev.torc.commands.data.geo;

import dev.torc.commands.call.Call;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

enum Unit {
    M(1),
    KM(1000),
    FT(0.3048),
    MI(1609.34);

    final double meters;

    Unit(double meters) {
        this.meters = meters;
    }

    /** Returns the unit in argument {@code i}, or null after an error reply. */
    static @Nullable Unit of(Call call, int i) {
        for (Unit unit : values()) {
            if (call.is(i, unit.name().toLowerCase(Locale.ROOT))) {
                return unit;
            }
        }
        call.reply().error(GeoErrors.UNKNOWN_UNIT);
        return null;
    }

    /**
     * Replies with a distance in this unit.
     *
     * @param distance in meters
     */
    void reply(Call call, double distance) {
        call.reply().bulk(Decimals.of(distance / meters, 4));
    }
}
