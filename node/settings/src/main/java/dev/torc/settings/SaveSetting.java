package dev.torc.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** {@code save}: when a snapshot is taken automatically. */
public final class SaveSetting extends WordsSetting<List<SaveSetting.Point>> {
    /** A snapshot is due when this many seconds have passed with at least this many changes. */
    public record Point(long seconds, int changes) {}

    SaveSetting(Spec spec) {
        super(spec, List.of(new Point(3600, 1), new Point(300, 100), new Point(60, 10000)));
    }

    @Override
    List<Point> parse(List<String> words) throws InvalidValueException {
        List<String> numbers = listed(words);
        if (numbers.size() % 2 != 0) {
            throw invalid();
        }
        List<Point> points = new ArrayList<>();
        for (int i = 0; i < numbers.size(); i += 2) {
            Long seconds = CText.integer(numbers.get(i), 10, true);
            Long changes = CText.integer(numbers.get(i + 1), 10, true);
            if (seconds == null || changes == null || seconds < 1 || changes < 0) {
                throw invalid();
            }
            points.add(new Point(seconds, (int) Math.min(changes, Integer.MAX_VALUE)));
        }
        return List.copyOf(points);
    }

    /**
     * Reads a line of a file. Lines add up; the first one replaces the defaults, and {@code save ""} clears the list.
     */
    @Override
    List<Point> parseLoaded(List<String> words) throws InvalidValueException {
        boolean startsOver = !isGiven() || words.equals(List.of(""));
        List<Point> points = new ArrayList<>(startsOver ? List.of() : value());
        points.addAll(parse(words));
        return List.copyOf(points);
    }

    private static InvalidValueException invalid() {
        return new InvalidValueException("Invalid save parameters");
    }

    @Override
    List<String> words(List<Point> shown) {
        return shown.stream()
                .flatMap(point -> Stream.of(Long.toString(point.seconds()), Integer.toString(point.changes())))
                .toList();
    }

    @Override
    void rewrite(Rewriter rewriter) {
        if (value().isEmpty() || rewriter.isLast(name())) { // the empty value removes the points of included files
            rewriter.line(name(), "\"\"", true);
        }
        for (Point point : value()) {
            rewriter.line(name(), point.seconds() + " " + point.changes(), true);
        }
    }
}
