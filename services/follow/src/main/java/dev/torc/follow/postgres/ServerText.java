package dev.torc.follow.postgres;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the text in the stream of changes. PostgreSQL would convert every column to UTF-8, and end the stream at a
 * byte that has no meaning there, such as 0x81 in WIN1252. So the stream keeps the database's encoding, and only the
 * values that rules need are converted. The database does that, since Java's tables differ from its own.
 */
final class ServerText implements PgOutput.Decoder {
    /** The class of PostgreSQL's errors about data. */
    private static final String BAD_DATA = "22";

    private final Connection control;
    private final boolean hasSingleBytes;
    private final Map<Byte, Optional<String>> characters = new HashMap<>();

    private ServerText(Connection control) throws SQLException {
        this.control = control;
        this.hasSingleBytes = Database.is(
                control, "pg_encoding_max_length(pg_char_to_encoding(current_setting('server_encoding')::name)) = 1");
    }

    /** Sets the encoding of a connection for the log, and returns its decoder. */
    static PgOutput.Decoder prepare(Connection forLog, Connection control, String publication) throws SQLException {
        // The driver sends the publication's name in UTF-8, whatever the connection's encoding is.
        if (Database.is(control, "current_setting('server_encoding') = 'UTF8'")
                || !US_ASCII.newEncoder().canEncode(publication)) {
            return (bytes, from, length) -> new String(bytes, from, length, UTF_8);
        }
        try (Statement statement = forLog.createStatement()) {
            statement.execute("SELECT set_config('client_encoding', current_setting('server_encoding'), false)");
        }
        return new ServerText(control);
    }

    @Override
    public @Nullable String text(byte[] bytes, int from, int length) throws SQLException {
        String raw = new String(bytes, from, length, ISO_8859_1);
        if (raw.chars().allMatch(c -> c <= Byte.MAX_VALUE)) {
            return raw;
        }
        if (!hasSingleBytes) {
            return converted(bytes, from, length);
        }
        StringBuilder text = new StringBuilder();
        for (int at = from; at < from + length; at++) {
            Optional<String> character = characters.get(bytes[at]);
            if (character == null) {
                character = Optional.ofNullable(converted(bytes, at, 1));
                characters.put(bytes[at], character);
            }
            if (character.isEmpty()) {
                return null;
            }
            text.append(character.get());
        }
        return text.toString();
    }

    private @Nullable String converted(byte[] bytes, int from, int length) throws SQLException {
        try {
            return Database.ask(
                    control,
                    "SELECT convert_from(decode(?, 'hex'), current_setting('server_encoding')::name)",
                    HexFormat.of().formatHex(bytes, from, from + length));
        } catch (SQLException e) {
            if (String.valueOf(e.getSQLState()).startsWith(BAD_DATA)) {
                return null;
            }
            throw e;
        }
    }
}
