package dev.torc.sql;

import dev.torc.sql.process.Result;
import dev.torc.terminal.VisibleText;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The ways in which {@code torc sql} prints a result. */
enum Format {
    TABLE,
    CSV,
    JSON;

    /** Longer cells are printed whole, but do not widen their column. */
    private static final int WIDTH_MAX = 80;

    /** Spreadsheets of some countries also end a cell at a semicolon or a tab. */
    private static final Pattern NEEDS_QUOTES = Pattern.compile("[,;\t\"\r\n]|^$");

    /** How a formula begins in a spreadsheet, also in the wide characters of East Asia. */
    private static final Pattern FORMULA = Pattern.compile("[\t\r\n]|[\\p{Z}\\p{C}]*+[=+\\-@＝＋－＠]");

    private static final Pattern NUMBER = Pattern.compile("-[0-9]++(\\.[0-9]++)?([eE][+-]?[0-9]++)?");

    void print(Result result, PrintWriter out) {
        switch (this) {
            case TABLE -> printTable(result, out);
            case CSV -> {
                out.println(csv(result.columns()));
                result.rows().forEach(row -> out.println(csv(row)));
            }
            case JSON -> out.println(result.toJson());
        }
        out.flush();
    }

    private static void printTable(Result result, PrintWriter out) {
        if (result.columns().equals(List.of("PLAN"))) {
            result.rows().forEach(row -> text(row.getFirst()).lines().forEach(line -> out.println(visible(line))));
            return;
        }
        List<List<?>> lines = new ArrayList<>(result.rows());
        lines.addFirst(result.columns());
        StringBuilder layout = new StringBuilder();
        for (int i = 0; i < result.columns().size(); i++) {
            int width = 1;
            boolean isNumber = false;
            for (List<?> line : lines) {
                width = Math.clamp(visible(line.get(i)).length(), width, WIDTH_MAX);
                isNumber |= line.get(i) instanceof Number;
            }
            layout.append(isNumber ? "%" : "%-").append(width).append("s  ");
        }
        for (List<?> line : lines) {
            out.println(layout.toString()
                    .formatted(line.stream().map(Format::visible).toArray())
                    .stripTrailing());
        }
    }

    private static String visible(@Nullable Object cell) {
        return VisibleText.of(text(cell));
    }

    private static String csv(List<?> cells) {
        return cells.stream()
                .map(cell -> cell == null ? "" : quoted(withoutFormula(text(cell))))
                .collect(Collectors.joining(","));
    }

    /** Spreadsheets take a cell that begins with an apostrophe as text. */
    private static String withoutFormula(String text) {
        return FORMULA.matcher(text).lookingAt() && !NUMBER.matcher(text).matches() ? "'" + text : text;
    }

    private static String quoted(String text) {
        return NEEDS_QUOTES.matcher(text).find() ? '"' + text.replace("\"", "\"\"") + '"' : text;
    }

    private static String text(@Nullable Object cell) {
        return switch (cell) {
            case null -> "NULL";
            case Double number
            when Double.isFinite(number) -> BigDecimal.valueOf(number).toPlainString();
            case BigDecimal number -> number.toPlainString();
            default -> cell.toString();
        };
    }
}
