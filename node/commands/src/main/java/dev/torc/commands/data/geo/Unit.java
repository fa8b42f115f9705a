package dev.torc.commands.data.geo;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.Options;
import dev.torc.memory.Memory;
import dev.torc.protocol.text.Numbers;

enum Unit {
    M(1),
    KM(1000),
    FT(0.3048),
    MI(1609.34);

    /** Distances have four decimals. */
    private static final long SCALE = 10_000;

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
        // Like Redis, this rounds the scaled distance. The added 1 keeps the fraction's leading zeros.
        long scaled = (long) Math.rint(distance / meters * SCALE);
        int point = Numbers.putLong(call.scratch(), scaled / SCALE);
        int length = point + Numbers.putLong(call.scratch() + point, SCALE + scaled % SCALE);
        Memory.putByte(call.scratch() + point, '.');
        call.reply().bulk(call.scratch(), length);
    }
}
