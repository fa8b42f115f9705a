package dev.torc.transport.tls;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The ciphers that a value of {@code tls-ciphers} selects, by the rules of OpenSSL's {@code ciphers(1)}. The result is
 * OpenSSL's, in its order, without the ciphers that Java lacks. As in OpenSSL, an unknown word selects nothing.
 *
 * <p>Neither library can be asked instead. Java has no such language, and BoringSSL gives some words another meaning.
 */
final class CipherList {
    /** Higher levels also restrict curves and session tickets. */
    private static final int SECURITY_LEVEL_MAX = 2;

    private static final String DEFAULT = "DEFAULT";

    /** A rule ends at a separator, or where a command such as {@code @STRENGTH} begins. */
    private static final Pattern BETWEEN_RULES = Pattern.compile("[:;, ]+|(?<=\\w)(?=@)");

    /** An operator, and then one word, or several kinds joined by {@code +}. A cipher's name is no kind. */
    private static final Pattern RULE =
            Pattern.compile("([-+!]?+)([\\w.=-]++|[\\p{Alnum}.]++(?:\\+[\\p{Alnum}.]++)++)");

    private static final Pattern SECURITY_LEVEL = Pattern.compile("@SECLEVEL=([0-5])");

    /** The ciphers that a rule may still add, in the order in which it would. */
    private final List<CipherSuite> unused;

    private final List<CipherSuite> selected = new ArrayList<>();
    private final Set<CipherSuite> spelledOut = new HashSet<>();
    private int securityLevel;

    /**
     * @param supported Java's names of the suites to select from
     * @throws IllegalArgumentException if the list is malformed, or selects nothing
     */
    CipherList(String list, Collection<String> supported) {
        unused = new ArrayList<>(supported.stream()
                .map(CipherSuite::of)
                .filter(Objects::nonNull)
                .sorted(CipherSuite.OPENSSL_ORDER)
                .toList());
        List<String> rules = new ArrayList<>(Arrays.asList(BETWEEN_RULES.split(list, -1)));
        if (rules.getFirst().equals(DEFAULT)) {
            rules.set(0, "ALL"); // they differ only in ciphers that Java lacks
        } else if (list.startsWith(DEFAULT) || list.startsWith("SUITEB")) {
            throw refusal(rules.getFirst(), "DEFAULT alone before the first colon, or the names of ciphers");
        }
        rules.stream().filter(rule -> !rule.isEmpty()).forEach(this::apply);
        if (selected.isEmpty()) {
            throw refusal(
                    list,
                    "a list that selects an ECDHE cipher with AES or ChaCha20; to take some away, begin with DEFAULT:");
        }
    }

    /** Returns Java's names of the selected ciphers, the preferred one first. */
    List<String> suites() {
        return selected.stream().map(CipherSuite::suite).toList();
    }

    /** Returns those {@link #suites} that the list adds by their own names, and not as one of a kind. */
    List<String> spelledOut() {
        return selected.stream()
                .filter(spelledOut::contains)
                .map(CipherSuite::suite)
                .toList();
    }

    /** Returns the value of {@code @SECLEVEL}, or 0. */
    int securityLevel() {
        return securityLevel;
    }

    private void apply(String rule) {
        Matcher level = SECURITY_LEVEL.matcher(rule);
        Matcher parts = RULE.matcher(rule);
        if (rule.equals("@STRENGTH")) {
            selected.sort(Comparator.comparingInt(CipherSuite::bits).reversed());
        } else if (level.matches()) {
            securityLevel = Integer.parseInt(level.group(1));
            if (securityLevel > SECURITY_LEVEL_MAX) {
                throw refusal(rule, "a level up to 2; Java's jdk.tls.disabledAlgorithms can ask for longer keys");
            }
        } else if (parts.matches()) {
            apply(parts.group(1), List.of(parts.group(2).split("\\+", -1)));
        } else {
            throw refusal(rule, "a word such as AESGCM, !SHA1, EECDH+AES256 or @STRENGTH, and colons between words");
        }
    }

    private void apply(String operator, List<String> words) {
        if (words.containsAll(Set.of("HIGH", "FIPS"))) {
            return; // OpenSSL takes them for two strengths, and no cipher has both
        }
        switch (operator) {
            case "!" -> {
                take(selected, words);
                take(unused, words);
            }
            case "-" -> unused.addAll(0, take(selected, words));
            case "+" -> selected.addAll(take(selected, words));
            default -> {
                selected.addAll(take(unused, words));
                selected.stream()
                        .filter(cipher -> cipher.isNamed(words.getFirst()))
                        .forEach(spelledOut::add);
            }
        }
    }

    /** Removes the ciphers that fit all words, and returns them. */
    private static List<CipherSuite> take(List<CipherSuite> from, List<String> words) {
        List<CipherSuite> taken = from.stream()
                .filter(cipher -> words.stream().allMatch(cipher::fits))
                .toList();
        from.removeAll(taken);
        return taken;
    }

    private static IllegalArgumentException refusal(String value, String expected) {
        return new IllegalArgumentException("tls-ciphers, " + value + " (expected: " + expected + ")");
    }
}
