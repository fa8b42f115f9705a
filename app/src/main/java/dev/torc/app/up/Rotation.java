package dev.torc.app.up;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A secret or password as one machine holds it. During a rotation the machine accepts two values. It switches to the
 * newer one once all machines accept that, and the older one can be removed once all have switched.
 *
 * @param accepted oldest first; the values themselves, or marks that stand for them
 * @param used the value that the machine presents and publishes
 */
record Rotation(List<String> accepted, String used) {
    static final Rotation NONE = new Rotation(List.of(), "");

    static Rotation decode(String text) {
        List<String> marks = List.of(text.split(",", -1));
        return new Rotation(marks.subList(1, marks.size()), marks.getFirst());
    }

    String encode() {
        return used + "," + String.join(",", accepted);
    }

    Rotation map(UnaryOperator<String> mapping) {
        return new Rotation(accepted.stream().map(mapping).toList(), mapping.apply(used));
    }

    /** Replaces the marks of the given values by those values. Other marks stay. */
    Rotation reveal(List<String> values, UnaryOperator<String> marking) {
        return map(mark -> values.stream()
                .filter(value -> marking.apply(value).equals(mark))
                .findFirst()
                .orElse(mark));
    }

    boolean isUnderWay() {
        return accepted.size() > 1;
    }

    /** Returns the accepted value that is not in use. */
    Optional<String> spare() {
        return accepted.stream().filter(value -> !value.equals(used)).findFirst();
    }

    /** Returns the state after reading these values. A known value is older than a new one, wherever its line is. */
    Rotation with(List<String> values) {
        List<String> ordered = Stream.concat(accepted.stream().filter(values::contains), values.stream())
                .distinct()
                .toList();
        return new Rotation(ordered, values.contains(used) ? used : ordered.getFirst());
    }

    /** Returns the newer value by majority, because a wiped machine knows only the order of its lines. */
    String target(Collection<Rotation> others) {
        List<String> votes = Stream.concat(Stream.of(this), others.stream())
                .filter(Rotation::isUnderWay)
                .map(each -> each.accepted.getLast())
                .toList();
        return Collections.max(
                accepted,
                Comparator.comparingInt((String value) -> Collections.frequency(votes, value))
                        .thenComparing(Comparator.naturalOrder()));
    }

    /**
     * Chooses the value to use. If an operator has removed a line too early, that is the one that most machines accept.
     *
     * @param knowsAll whether the others are all machines, and their processes have loaded what they accept
     */
    Rotation among(Collection<Rotation> others, boolean knowsAll) {
        String target = target(others);
        boolean maySwitch = knowsAll || others.stream().anyMatch(other -> other.used.equals(target));
        String preferred = maySwitch ? target : used;
        return new Rotation(
                accepted,
                Collections.max(
                        accepted,
                        Comparator.comparingLong((String value) -> others.stream()
                                        .filter(other -> other.accepted.contains(value))
                                        .count())
                                .thenComparing(preferred::equals)));
    }

    /** Whether another machine is rotating from a value of this one to a value that this one lacks. */
    boolean lagsBehind(Rotation other) {
        return other.isUnderWay() && !accepted.contains(other.accepted.getLast());
    }
}
