package dev.torc.values.json;

import static java.util.stream.Collectors.joining;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Documents of the shapes that users have. */
final class Samples {
    private Samples() {}

    static Map<String, String> usual() {
        Random random = new Random(1);
        Map<String, String> all = new LinkedHashMap<>();
        all.put("flat object", object(40, i -> switch (i % 4) {
            case 0 -> String.valueOf(random.nextInt(1_000_000));
            case 1 -> random.nextInt(1000) + ".95";
            default -> "\"a short text of some words\"";
        }));
        all.put("like objects", array(200, Samples::product));
        String line = array(
                500,
                _ -> "[" + random.nextInt(-18_000_000, 18_000_000) / 1e5 + "," + random.nextInt(9_000_000) / 1e5 + "]");
        all.put(
                "GeoJSON",
                "{\"type\":\"Feature\",\"geometry\":{\"type\":\"LineString\",\"coordinates\":" + line + "}}");
        all.put("embedding of floats", array(768, _ -> Double.toString((float) (random.nextGaussian() / 30))));
        all.put("embedding of nine digits", array(768, _ -> Float.toString((float) (random.nextGaussian() / 30))));
        all.put("objects by id", object(300, Samples::product));
        return all;
    }

    static String product(int id) {
        return "{\"id\":" + id + ",\"name\":\"Product " + id + "\",\"price\":" + id % 90
                + ".5,\"inStock\":true,\"tags\":[\"new\",\"sale\"]}";
    }

    static String array(int size, IntFunction<String> element) {
        return IntStream.range(0, size).mapToObj(element).collect(joining(",", "[", "]"));
    }

    static String object(int size, IntFunction<String> value) {
        return IntStream.range(0, size)
                .mapToObj(i -> "\"field" + i + "\":" + value.apply(i))
                .collect(joining(",", "{", "}"));
    }
}
