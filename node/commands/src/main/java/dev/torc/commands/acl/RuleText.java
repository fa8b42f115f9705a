package dev.torc.commands.acl;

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
        return join(words);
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
