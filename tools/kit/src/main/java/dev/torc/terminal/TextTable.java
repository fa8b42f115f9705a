package dev.torc.terminal;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Formats rows of text in aligned columns. */
public final class TextTable {
    private final List<List<String>> rows = new ArrayList<>();
    private final boolean isOfNumbers;

    private TextTable(boolean isOfNumbers) {
        this.isOfNumbers = isOfNumbers;
    }

    /** Creates a table whose columns are aligned on the left. */
    public static TextTable ofWords() {
        return new TextTable(false);
    }

    /** Creates a table whose columns, except the first, are aligned on the right. */
    public static TextTable ofNumbers(String... heads) {
        return new TextTable(true).row(heads);
    }

    /** Adds a row. It may have fewer cells than others. Control characters are escaped. */
    public TextTable row(String... cells) {
        rows.add(Stream.of(cells).map(VisibleText::of).toList());
        return this;
    }

    /** Returns each row as one line, without line feed. */
    public List<String> lines() {
        int[] widths = new int[rows.stream().mapToInt(List::size).max().orElse(0)];
        for (List<String> row : rows) {
            for (int column = 0; column < row.size(); column++) {
                widths[column] = Math.max(widths[column], row.get(column).length());
            }
        }
        return rows.stream().map(row -> line(row, widths)).toList();
    }

    private String line(List<String> row, int[] widths) {
        StringBuilder line = new StringBuilder();
        for (int column = 0; column < row.size(); column++) {
            String cell = row.get(column);
            String blanks = " ".repeat(widths[column] - cell.length());
            line.append(column == 0 ? "" : "  ");
            line.append(isOfNumbers && column > 0 ? blanks + cell : cell + blanks);
        }
        return line.toString().stripTrailing();
    }

    /** Returns all rows, each with a line feed. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        lines().forEach(line -> text.append(line).append('\n'));
        return text.toString();
    }
}
