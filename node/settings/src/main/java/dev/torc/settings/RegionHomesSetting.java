package dev.torc.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** {@code region-homes}: key patterns, each followed by the only region that may write such keys. */
public final class RegionHomesSetting extends WordsSetting<List<RegionHomesSetting.Home>> {
    private static final int MOST_HOMES = 100;

    /** @param pattern a glob pattern, as KEYS has it */
    public record Home(String pattern, String region) {}

    RegionHomesSetting(Spec spec) {
        super(spec, List.of());
    }

    @Override
    List<Home> parse(List<String> words) throws InvalidValueException {
        List<String> given = words.stream().filter(word -> !word.isEmpty()).toList();
        if (given.size() % 2 != 0 || given.size() > 2 * MOST_HOMES) {
            throw new InvalidValueException(given.size() + " words (expected: pairs of a pattern and a region, at most "
                    + MOST_HOMES + ", like lock:* eu)");
        }
        List<Home> homes = new ArrayList<>();
        for (int i = 0; i < given.size(); i += 2) {
            homes.add(new Home(given.get(i), given.get(i + 1)));
        }
        return List.copyOf(homes);
    }

    @Override
    List<String> words(List<Home> shown) {
        return shown.stream()
                .flatMap(home -> Stream.of(home.pattern(), home.region()))
                .toList();
    }
}
