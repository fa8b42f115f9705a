package dev.torc.commands.generated;

import dev.torc.commands.call.spec.CommandArgument;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.generated.Sample.Role;
import dev.torc.commands.generated.Sample.Word;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/**
 * Generates one command in many forms, from the arguments in its spec. Keys and values are often named like the
 * command's keywords. One form in three is spoilt: options are repeated or change places, or a word comes or goes.
 *
 * <p>Most values are "1", which is a number, a field, a member, a group, a consumer and an id at once. So a new command
 * mostly succeeds without a line here.
 */
final class Samples {
    private static final List<String> NUMBERS = List.of("0", "2", "3", "-1", "100", "4000000000000");
    private static final List<String> TEXTS =
            List.of("", "0", "2", "*", "#", "$", ">", "-", "+", "their*", "their*->1");

    private final CommandSpec spec;
    private final Random random;
    private final Map<String, List<String>> values;
    private final List<String> keywords;

    /** How often the repeatable arguments of the current form come, so that keys, weights and ids match. */
    private int times;

    /** @param values the values of arguments for which "1" is not valid, by the arguments' names */
    Samples(CommandSpec spec, Random random, Map<String, List<String>> values) {
        this.spec = spec;
        this.random = random;
        this.values = values;
        this.keywords = List.copyOf(tokensOf(spec));
    }

    /** Returns the keywords of a command, in upper case. */
    static Set<String> tokensOf(CommandSpec spec) {
        Set<String> tokens = new TreeSet<>();
        addTokens(spec.docs().arguments(), tokens);
        return tokens;
    }

    private static void addTokens(List<CommandArgument> arguments, Set<String> tokens) {
        for (CommandArgument argument : arguments) {
            if (argument.token() != null && !argument.token().isEmpty()) {
                tokens.add(argument.token());
            }
            addTokens(argument.arguments(), tokens);
        }
    }

    Sample next() {
        times = 1 + random.nextInt(3);
        List<List<Word>> parts = parts(spec.docs().arguments());
        boolean spoilt = !parts.isEmpty() && random.nextInt(3) == 0;
        for (int i = spoilt ? 1 + random.nextInt(2) : 0; i > 0; i--) {
            spoil(parts);
        }
        List<Word> words = new ArrayList<>();
        for (String name : spec.fullName().split("\\|", -1)) {
            words.add(new Word(name, Role.VALUE));
        }
        parts.forEach(words::addAll);
        return new Sample(words, spoilt);
    }

    private void spoil(List<List<Word>> parts) {
        int at = random.nextInt(parts.size());
        switch (random.nextInt(6)) {
            case 0, 1 -> parts.add(words(pick(spec.docs().arguments())));
            case 2 -> parts.add(at, words(pick(spec.docs().arguments())));
            case 3 -> Collections.swap(parts, at, random.nextInt(parts.size()));
            case 4 -> parts.add(at + 1, List.of(new Word(key(), Role.VALUE)));
            default -> parts.set(at, parts.get(at).stream().skip(1).toList());
        }
    }

    /** Returns the words of each argument that is not left out. */
    private List<List<Word>> parts(List<CommandArgument> arguments) {
        List<List<Word>> parts = new ArrayList<>();
        for (int i = 0; i < arguments.size(); i++) {
            CommandArgument argument = arguments.get(i);
            boolean counts =
                    argument.type().equals("integer") && argument.name().startsWith("num") && random.nextInt(10) > 0;
            if (counts) {
                parts.add(List.of(new Word(Integer.toString(times), Role.VALUE)));
            } else if (!argument.isOptional() || random.nextInt(5) < 2) {
                parts.add(words(argument));
            }
        }
        return parts;
    }

    private List<Word> words(CommandArgument argument) {
        List<Word> words = new ArrayList<>();
        for (int i = 0; i < (argument.isMultiple() ? times : 1); i++) {
            if (argument.token() != null && (i == 0 || argument.flags().contains("multiple_token"))) {
                words.add(new Word(argument.token(), Role.TOKEN));
            }
            switch (argument.type()) {
                case "pure-token" -> {}
                case "oneof" -> words.addAll(words(pick(argument.arguments())));
                case "block" -> parts(argument.arguments()).forEach(words::addAll);
                case "key" -> words.add(new Word(key(), Role.KEY));
                default -> words.add(new Word(value(argument), Role.VALUE));
            }
        }
        return words;
    }

    private String key() {
        if (!keywords.isEmpty() && random.nextInt(3) == 0) {
            return keyword();
        }
        return pick(random.nextInt(3) == 0 ? Stage.GUARDED_KEYS : Stage.OWN_KEYS);
    }

    private String keyword() {
        String keyword = pick(keywords);
        return random.nextInt(4) == 0 ? keyword : keyword.toLowerCase(Locale.ROOT);
    }

    private String value(CommandArgument argument) {
        boolean isText = argument.type().equals("string") || argument.type().equals("pattern");
        if (random.nextInt(isText ? 3 : 8) > 0) {
            List<String> numbers = values.getOrDefault(argument.type() + " " + argument.name(), List.of("1"));
            return isText ? pick(values.getOrDefault(argument.name(), List.of("1"))) : numbers.getFirst();
        }
        if (!isText) {
            return pick(NUMBERS);
        }
        return random.nextBoolean() ? key() : pick(TEXTS);
    }

    private <T> T pick(List<T> from) {
        return from.get(random.nextInt(from.size()));
    }
}
