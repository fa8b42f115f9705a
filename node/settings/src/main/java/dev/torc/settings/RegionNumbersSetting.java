package dev.torc.settings;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** {@code regions}: the number of each region, by its name. */
public final class RegionNumbersSetting extends WordsSetting<Map<String, Integer>> {
    private static final int LARGEST_NUMBER = 255;
    private static final int MOST_REGIONS = 16;

    RegionNumbersSetting(Spec spec) {
        super(spec, Map.of());
    }

    @Override
    Map<String, Integer> parse(List<String> words) throws InvalidValueException {
        Map<String, Integer> numbers = new LinkedHashMap<>();
        for (String word : words) {
            if (word.isEmpty()) {
                continue;
            }
            int equals = word.indexOf('=');
            Long number = equals < 1 ? null : CText.integer(word.substring(equals + 1), 10, true);
            if (number == null || number < 1 || number > LARGEST_NUMBER) {
                throw new InvalidValueException("'" + word + "' (expected: a region's name and its number, 1 to "
                        + LARGEST_NUMBER + ", like eu=1)");
            }
            if (numbers.containsValue(number.intValue())
                    || numbers.put(word.substring(0, equals), number.intValue()) != null) {
                throw new InvalidValueException("'" + word + "' (expected: each name and each number once)");
            }
        }
        if (numbers.size() > MOST_REGIONS) {
            throw new InvalidValueException(numbers.size() + " regions (expected: at most " + MOST_REGIONS + ")");
        }
        return Collections.unmodifiableMap(numbers);
    }

    @Override
    List<String> words(Map<String, Integer> shown) {
        return shown.entrySet().stream()
                .map(region -> region.getKey() + "=" + region.getValue())
                .toList();
    }
}
