package dev.torc.commands.feature.region;

import dev.torc.protocol.text.Glob;
import dev.torc.settings.RegionHomesSetting.Home;
import dev.torc.settings.RegionSettings;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The settings about regions at one moment, in the form in which commands need them.
 *
 * @param name the own region; "" if there is only one
 * @param number the own region's number, 1 to 255; 0 if there is only one
 * @param numbers all regions' numbers by name
 * @param replicated patterns of the keys in replicate mode
 * @param homes patterns of keys that a single region may write
 */
record RegionConfig(
        String name, int number, Map<String, Integer> numbers, List<byte[]> replicated, List<HomePattern> homes) {
    static final RegionConfig OFF = new RegionConfig("", 0, Map.of(), List.of(), List.of());

    record HomePattern(byte[] pattern, String region) {
        static HomePattern of(Home home) {
            return new HomePattern(bytes(home.pattern()), home.region());
        }
    }

    static RegionConfig of(RegionSettings settings) {
        String name = settings.region.value();
        if (name.isEmpty()) {
            return OFF;
        }
        Map<String, Integer> numbers = settings.regions.value();
        return new RegionConfig(
                name,
                numbers.getOrDefault(name, 0),
                numbers,
                settings.replicated.value().stream().map(RegionConfig::bytes).toList(),
                settings.homes.value().stream().map(HomePattern::of).toList());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Returns what is wrong with the settings, for people; null if nothing is. */
    @Nullable String fault() {
        if (!isOn()) {
            return null;
        }
        if (number == 0) {
            return "region '" + name + "' (expected: one of those in regions: " + known() + ")";
        }
        for (HomePattern home : homes) {
            if (!numbers.containsKey(home.region)) {
                return "region-homes names the region '" + home.region + "' (expected: one of those in regions: "
                        + known() + ")";
            }
        }
        return null;
    }

    private String known() {
        return numbers.isEmpty() ? "none yet" : String.join(" ", numbers.keySet());
    }

    boolean isOn() {
        return !name.isEmpty();
    }

    boolean isReplicated(long key, int length) {
        for (int i = 0; i < replicated.size(); i++) { // an iterator would be allocated for each write
            if (Glob.matches(replicated.get(i), key, length, false)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the only region that may write a key, or null if all may. */
    @Nullable String home(long key, int length) {
        for (int i = 0; i < homes.size(); i++) {
            HomePattern home = homes.get(i);
            if (Glob.matches(home.pattern, key, length, false)) {
                return home.region;
            }
        }
        return null;
    }
}
