package dev.torc.commands.feature.users;

import java.util.ArrayList;
import java.util.List;
import java.util.StringTokenizer;

/** Splits a text into rules. A selector in parentheses is one rule. */
public final class RuleText {
    private RuleText() {}

    /** Splits a line at its blanks. */
    static List<String> split(String line) throws RuleException {
        List<String> words = new ArrayList<>();
        StringTokenizer tokens = new StringTokenizer(line, " \t");
        while (tokens.hasMoreTokens()) {
            words.add(tokens.nextToken());
        }
        for (int i = 0; i < words.size(); i++) {
            int end = words.get(i).startsWith("(") ? endOfWrittenSelector(words, i) : i;
            if (end > i) {
                List<String> selector = words.subList(i, end + 1);
                String joined = String.join(" ", selector);
                selector.clear();
                words.add(i, joined);
            }
        }
        return join(words);
    }

    /**
     * Returns the index of the last word of a selector as ACL LIST writes it, or {@code start} if it has another form.
     * Such a selector ends with a rule for commands, at the end of the line or before the next selector. So its
     * patterns may end with a parenthesis.
     */
    private static int endOfWrittenSelector(List<String> words, int start) {
        int end = start;
        while (end + 1 < words.size() && !words.get(end + 1).startsWith("(")) {
            end++;
        }
        String last = words.get(end);
        boolean endsWithCommand = last.endsWith(")") && (last.startsWith("+") || last.startsWith("-"));
        return endsWithCommand ? end : start;
    }

    /**
     * Joins the words of each selector.
     *
     * @throws RuleException if a selector does not end; the message is the complete error text
     */
    public static List<String> join(List<String> words) throws RuleException {
        List<String> rules = new ArrayList<>();
        for (int i = 0; i < words.size(); i++) {
            String rule = words.get(i);
            if (rule.startsWith("(")) {
                String start = rule;
                while (!rule.endsWith(")")) {
                    if (++i == words.size()) {
                        throw new RuleException("Unmatched parenthesis in acl selector starting at '" + start + "'.");
                    }
                    rule += " " + words.get(i);
                }
            }
            rules.add(rule);
        }
        return rules;
    }

    /** Whether a name or pattern stays one word in a line of a file. */
    public static boolean isWord(String text) {
        return text.chars().noneMatch(c -> c == 0 || c == ' ' || c >= '\t' && c <= '\r');
    }
}
