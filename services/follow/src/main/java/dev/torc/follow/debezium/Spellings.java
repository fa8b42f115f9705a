package dev.torc.follow.debezium;

import dev.torc.follow.apply.ChangeBatch;
import dev.torc.follow.rules.Row;
import dev.torc.follow.rules.Rule;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Names a row in each way in which an application may spell its values. A name too many costs a miss at most. */
final class Spellings {
    private static final Pattern NEGATIVE = Pattern.compile("-\\d{1,19}");
    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final BigInteger TWO_TO_64 = BigInteger.ONE.shiftLeft(Long.SIZE);
    private static final int ROWS_MAX = 256;

    private Spellings() {}

    static void add(Rule rule, Row row, Vendor vendor, ChangeBatch batch) {
        batch.addRow(rule, row);
        if (vendor == Vendor.MYSQL) {
            addUnsigned(rule, row, batch);
        } else if (vendor == Vendor.SQL_SERVER) {
            batch.addRow(rule, column -> uuidInLowerCase(row.text(column)));
        }
    }

    /** Debezium writes a BIGINT UNSIGNED from 2^63 on as a negative number, and the event does not name the type. */
    private static void addUnsigned(Rule rule, Row row, ChangeBatch batch) {
        List<Row> rows = new ArrayList<>(List.of(row));
        for (String negative : rule.columns()) {
            if (row.text(negative) instanceof String text
                    && NEGATIVE.matcher(text).matches()) {
                if (rows.size() == ROWS_MAX) {
                    batch.addTable(rule);
                    return;
                }
                String unsigned = new BigInteger(text).add(TWO_TO_64).toString();
                for (Row signed : List.copyOf(rows)) {
                    rows.add(column -> column.equals(negative) ? unsigned : signed.text(column));
                    batch.addRow(rule, rows.getLast());
                }
            }
        }
    }

    /** SQL Server prints UUIDs in capitals, and most languages in lower case. */
    private static @Nullable String uuidInLowerCase(@Nullable String text) {
        return text != null && UUID.matcher(text).matches() ? text.toLowerCase(Locale.ROOT) : text;
    }
}
