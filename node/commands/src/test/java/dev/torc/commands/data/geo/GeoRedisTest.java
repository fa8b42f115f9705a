package dev.torc.commands.data.geo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares searches among random places with redis-server: the same places in the same order, with the same digits. */
@Large
class GeoRedisTest {
    private static final long SEED = Long.getLong("torc.seed", 1);
    private static final int SEARCHES = Integer.getInteger("torc.geo.searches", 300);
    private static final int PLACES = 1000;
    private static final String[] UNITS = {"m", "km", "ft", "mi"};

    @TempDir
    Path directory;

    /** @param spread degrees in which the places lie */
    @ParameterizedTest
    @ValueSource(doubles = {0.01, 5, 180})
    void searchesFindTheSamePlaces(double spread) throws IOException {
        try (RedisServer redis = RedisServer.startNewer(directory, "--save", "");
                RespConnection raw = new RespConnection("127.0.0.1", redis.port());
                CommandFixture torc = new CommandFixture()) {
            SplittableRandom random = new SplittableRandom(SEED);
            double longitude = random.nextDouble(-170, 170);
            double latitude = random.nextDouble(-80, 80);
            Places places = new Places(random, longitude, latitude, spread);
            for (int i = 0; i < PLACES; i++) {
                String[] add = ("geoadd places " + places.next() + " p" + i).split(" ", -1);
                assertThat(torc.run(add)).isEqualTo(raw.call(add).wire());
            }
            for (int i = 0; i < SEARCHES; i++) {
                String line = search(random, places);
                String[] words = line.split(" ", -1);
                String when = "seed " + SEED + ", search " + i + ": " + line;
                assertThat(torc.run(words)).as(when).isEqualTo(raw.call(words).wire());
                String[] stored = {"zrange", "found", "0", "-1", "withscores"};
                if (line.startsWith("geosearchstore")) {
                    assertThat(torc.run(stored))
                            .as(when)
                            .isEqualTo(raw.call(stored).wire());
                }
            }
        }
    }

    private static String search(SplittableRandom random, Places places) {
        String from = random.nextBoolean() ? " fromlonlat " + places.next() : " frommember " + member(random);
        String by = random.nextBoolean()
                ? " byradius " + places.distance()
                : " bybox " + places.distance() + " " + places.distance();
        String unit = " " + UNITS[random.nextInt(UNITS.length)];
        String order = random.nextInt(3) == 0 ? "" : random.nextBoolean() ? " asc" : " desc";
        String count = random.nextInt(3) > 0
                ? ""
                : " count " + (1 + random.nextInt(20)) + (random.nextBoolean() ? " any" : "");
        return switch (random.nextInt(8)) {
            case 0 -> "geodist places " + member(random) + " " + member(random) + unit;
            case 1 -> "geopos places " + member(random) + " " + member(random);
            case 2 -> "geohash places " + member(random) + " " + member(random);
            case 3 -> "geosearchstore found places" + from + by + unit + count + " storedist";
            case 4 -> "georadius places " + places.next() + " " + places.distance() + unit + count + " withhash";
            default -> "geosearch places" + from + by + unit + order + count + " withdist withcoord";
        };
    }

    private static String member(SplittableRandom random) {
        return "p" + random.nextInt(PLACES);
    }

    /** Random places around one, and distances within which some of them are. */
    private record Places(SplittableRandom random, double longitude, double latitude, double spread) {
        String next() {
            // No two at the same place: in which order Redis sorts them depends on its sorting.
            double east = longitude + (random.nextDouble() - 0.5) * 2 * spread;
            double north = latitude + (random.nextDouble() - 0.5) * spread;
            return Math.IEEEremainder(east, 360) + " " + Math.IEEEremainder(north, 170);
        }

        String distance() {
            return Double.toString(random.nextDouble() * Math.pow(10, random.nextInt(7)) * spread);
        }
    }
}
