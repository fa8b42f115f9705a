package dev.torc.commands.feature.users;

import dev.torc.commands.call.spec.Arguments;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.Trait;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The databases that a user may use. Immutable. */
final class Databases {
    static final Databases ALL = new Databases(null);
    static final Databases NONE = new Databases(new int[0]);

    /** Prefix of a rule with numbers of databases. */
    static final String RULE = "db=";

    /** Numbers in ascending order, or null for all databases. */
    private final int @Nullable [] numbers;

    private Databases(int @Nullable [] numbers) {
        this.numbers = numbers;
    }

    /** @param list numbers separated by commas */
    static Databases of(String list) throws RuleException {
        String[] parts = list.split(",", -1);
        int[] numbers = new int[parts.length];
        for (int i = 0; i < parts.length; i++) {
            if (!parts[i].matches("-?\\d{1,9}")) {
                throw new RuleException("Syntax error");
            }
            numbers[i] = Integer.parseInt(parts[i]);
            if (numbers[i] < 0) {
                throw new RuleException("there is no database " + numbers[i]);
            }
        }
        return new Databases(Arrays.stream(numbers).distinct().sorted().toArray());
    }

    boolean isEverything() {
        return numbers == null;
    }

    /** Returns the rule that allows these databases, or an empty string for all. */
    String rule() {
        if (numbers == null) {
            return "";
        }
        return numbers.length == 0
                ? "resetdbs"
                : RULE + Arrays.stream(numbers).mapToObj(Integer::toString).collect(Collectors.joining(","));
    }

    /**
     * Returns whether a command uses only these databases.
     *
     * @param db the client's database
     */
    boolean allow(CommandSpec spec, Arguments arguments, int db) {
        if (numbers == null) {
            return true;
        }
        if (spec.has(Trait.ALL_DATABASES) || (spec.isReadonly() || spec.isWrite()) && usesOwn(spec) && !has(db)) {
            return false;
        }
        for (int i = 0; i < spec.databases().size(); i++) {
            if (!allowsNamed(spec, arguments, spec.databases().get(i))) {
                return false;
            }
        }
        return true;
    }

    /** Whether a command on data uses the client's database. One that names databases and no keys does not. */
    private static boolean usesOwn(CommandSpec spec) {
        return spec.databases().isEmpty() || !spec.keySpecs().isEmpty();
    }

    /** @param place an entry of {@link CommandSpec#databases} */
    private boolean allowsNamed(CommandSpec spec, Arguments arguments, String place) {
        if (Character.isDigit(place.charAt(0))) {
            return has(arguments, Integer.parseInt(place));
        }
        for (int i = Math.abs(spec.arity()); i + 1 < arguments.count(); i++) {
            if (arguments.is(i, place) && !has(arguments, i + 1)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns whether an argument is an allowed number. An invalid number is allowed, because the command itself
     * refuses it.
     */
    private boolean has(Arguments arguments, int i) {
        return i >= arguments.count() || !arguments.isInteger(i) || has(arguments.integer(i));
    }

    boolean has(long db) {
        return numbers == null || db == (int) db && Arrays.binarySearch(numbers, (int) db) >= 0;
    }
}
