package dev.torc.commands.data.geo;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.Options;

enum Unit {
    M(1),
    KM(1000),
    FT(0.3048),
    MI(1609.34);

    final double meters;

    Unit(double meters) {
        this.meters = meters;
    }

    /** Returns the unit in argument {@code i}. */
    static Unit of(Call call, int i) {
        return Options.oneOf(call, i, values(), GeoErrors.UNKNOWN_UNIT);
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
