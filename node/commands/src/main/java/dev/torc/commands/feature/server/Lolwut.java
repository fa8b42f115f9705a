package dev.torc.commands.feature.server;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.spec.RedisVersion;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * LOLWUT [VERSION version [columns [shards [points]]]]: draws a hash ring, another one each time. Each shard has an
 * orbit and some points at random angles. Between two points the line runs on the orbit of the shard whose point comes
 * next, because that shard owns these hashes.
 */
final class Lolwut {
    private static final int COLUMNS_MAX = 200;
    private static final int SHARDS_MAX = 32;
    private static final int POINTS_MAX = 256;

    /** Radius of the innermost orbit, relative to the outermost. */
    private static final double INNER = 0.3;

    private Lolwut() {}

    static void lolwut(Call call) {
        int[] sizes = {40, 5, 8};
        int[] most = {COLUMNS_MAX, SHARDS_MAX, POINTS_MAX};
        if (call.count() > 2 && call.is(1, "version")) {
            for (int i = 2; i < Math.min(call.count(), 3 + sizes.length); i++) {
                long number = call.requireInteger(i);
                if (i > 2) {
                    sizes[i - 3] = Math.clamp(number, 1, most[i - 3]);
                }
            }
        }
        String ring = ring(2 * sizes[0], sizes[1], sizes[2], call.server().random());
        String text = ring + "\nA hash ring, another one each time. Redis ver. "
                + RedisVersion.toldBy(call.server().settings()) + "\n";
        call.reply().verbatim("txt", text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * @param side in dots
     * @param points how many each shard has
     */
    private static String ring(int side, int shards, int points, LongSupplier random) {
        TreeMap<Double, Integer> owners = new TreeMap<>();
        for (int i = 0; i < shards * points; i++) {
            owners.put((random.getAsLong() >>> 11) * 0x1p-53, i % shards);
        }
        Canvas canvas = new Canvas(side, side);
        int steps = 4 * side;
        double before = radius(owners.firstEntry().getValue(), shards, side);
        for (int step = 0; step < steps; step++) {
            double turn = (double) step / steps;
            Map.Entry<Double, Integer> next = owners.ceilingEntry(turn);
            double radius = radius((next == null ? owners.firstEntry() : next).getValue(), shards, side);
            canvas.line(
                    at(turn, before, side, 0),
                    at(turn, before, side, 1),
                    at(turn, radius, side, 0),
                    at(turn, radius, side, 1));
            before = radius;
        }
        return canvas.braille();
    }

    private static double radius(int shard, int shards, int side) {
        return (side - 1) / 2.0 * (shards == 1 ? 1 : INNER + (1 - INNER) * shard / (shards - 1));
    }

    /**
     * Returns one coordinate (0 for x, 1 for y) of a point on a circle.
     *
     * @param turn clockwise from the top, 1 for a full turn
     */
    private static int at(double turn, double radius, int side, int coordinate) {
        double angle = 2 * Math.PI * turn;
        double offset = coordinate == 0 ? Math.sin(angle) : -Math.cos(angle);
        return (int) Math.round((side - 1) / 2.0 + radius * offset);
    }
}
