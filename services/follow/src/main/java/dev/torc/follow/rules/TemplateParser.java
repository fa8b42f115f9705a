package dev.torc.follow.rules;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the text of a template. A column's name may have any character but a brace. So a bar begins a filter only if a
 * filter's name follows, and a parenthesis begins a group only if a column follows.
 */
final class TemplateParser {
    private static final int DEPTH_MAX = 8;
    private static final String NAMES =
            Stream.of(Filter.values()).map(Filter::toString).collect(joining("|"));
    private static final Pattern GROUP_BEGIN = Pattern.compile("\\{\\((?=[^{}]*+\\{)");
    private static final Pattern GROUP_END = Pattern.compile("\\)((?:\\|(?:" + NAMES + "))++)}");

    /** A backslash before a filter's bar makes both the bar and the word a part of the column's name. */
    private static final String ESCAPE = "\\";

    private final String text;
    private int at;

    private TemplateParser(String text) {
        this.text = text;
    }

    static Template parse(String text) {
        return new TemplateParser(text).template(0);
    }

    /** Returns a column's name as a template must have it. */
    static String escaped(String column) {
        int bar = lastFilter(column);
        return bar < 0 ? column : column.substring(0, bar) + ESCAPE + column.substring(bar);
    }

    /** Reads up to the end of the text, or of a group. */
    private Template template(int depth) {
        List<Template.Part> parts = new ArrayList<>();
        StringBuilder fixed = new StringBuilder();
        while (at < text.length() && !(depth > 0 && here(GROUP_END).lookingAt())) {
            char c = text.charAt(at);
            if (text.startsWith("{{", at) || text.startsWith("}}", at)) {
                fixed.append(c);
                at += 2;
            } else if (c != '{' && c != '}') {
                fixed.append(c);
                at++;
            } else {
                endFixed(fixed, parts);
                parts.add(here(GROUP_BEGIN).lookingAt() ? group(depth + 1) : column());
            }
        }
        endFixed(fixed, parts);
        return new Template(parts);
    }

    private static void endFixed(StringBuilder fixed, List<Template.Part> parts) {
        if (!fixed.isEmpty()) {
            parts.add(new Template.Fixed(fixed.toString()));
            fixed.setLength(0);
        }
    }

    private Template.Part group(int depth) {
        if (depth > DEPTH_MAX) {
            throw wrong("at most " + DEPTH_MAX + " groups within each other");
        }
        at += "{(".length();
        Template inner = template(depth);
        Matcher end = here(GROUP_END);
        if (!end.lookingAt()) {
            throw wrongBrace();
        }
        at = end.end();
        return new Template.Filtered(
                inner,
                Stream.of(end.group(1).substring(1).split("\\|", -1))
                        .map(TemplateParser::filter)
                        .toList());
    }

    private Template.Part column() {
        int end = text.indexOf('}', at);
        if (end <= at + 1 || text.lastIndexOf('{', end) != at) {
            throw wrongBrace();
        }
        String name = text.substring(at + 1, end);
        at = end + 1;
        List<Filter> filters = new ArrayList<>();
        for (int bar = lastFilter(name); bar >= 0; bar = lastFilter(name)) {
            if (name.startsWith(ESCAPE, bar - 1)) {
                name = name.substring(0, bar - 1) + name.substring(bar);
                break;
            }
            filters.add(filter(name.substring(bar + 1)));
            name = name.substring(0, bar);
        }
        Template.Column column = new Template.Column(name, false);
        return filters.isEmpty() ? column : new Template.Filtered(new Template(List.of(column)), filters.reversed());
    }

    /** Returns the place of the bar if a text ends in a filter, or -1. */
    private static int lastFilter(String text) {
        int bar = text.lastIndexOf('|');
        return bar > 0 && text.substring(bar + 1).matches(NAMES) ? bar : -1;
    }

    private static Filter filter(String name) {
        return Filter.valueOf(name.toUpperCase(Locale.ROOT));
    }

    private Matcher here(Pattern pattern) {
        return pattern.matcher(text).region(at, text.length());
    }

    private IllegalArgumentException wrongBrace() {
        return wrong("{column} for a value, and {{ or }} for a brace. The filters " + NAMES.replace("|", ", ")
                + " follow a column, as in {a|lower}, or a group, as in {({a}:{b})|md5}");
    }

    private IllegalArgumentException wrong(String expected) {
        return new IllegalArgumentException("'" + text + "' (expected: " + expected + ")");
    }
}
