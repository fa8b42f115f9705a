package dev.torc.follow.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.follow.apply.ChangeBatch;
import dev.torc.follow.rules.Rule;
import dev.torc.follow.rules.RulesFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The decoder, with messages that a real PostgreSQL seldom or never sends. */
class PgOutputTest {
    private static final int PRODUCTS = 7;
    private static final byte[] BEGIN = message('B', 50L, 0L, 900);
    private static final byte[] COMMIT = message('C', '\0', 50L, 60L, 0L);
    private static final byte[] UPDATE =
            message('U', PRODUCTS, 'K', (short) 1, 't', 1, '4', 'N', (short) 1, 't', 1, '5');

    private final List<Rule> rules = RulesFile.parse("rules.yml", "products: {keys: 'product:{id}'}");
    private final ChangeBatch batch = new ChangeBatch();

    PgOutputTest() throws IOException {}

    private static byte[] relation(char flags) {
        return message('R', PRODUCTS, "public", "products", 'd', (short) 1, flags, "id", 23, -1);
    }

    /** A character is one byte, and a string ends with a zero. */
    private static byte[] message(Object... fields) {
        ByteBuffer bytes = ByteBuffer.allocate(200);
        for (Object field : fields) {
            switch (field) {
                case Character c -> bytes.put((byte) c.charValue());
                case Short number -> bytes.putShort(number);
                case Integer number -> bytes.putInt(number);
                case Long number -> bytes.putLong(number);
                default -> bytes.put((field + "\0").getBytes(UTF_8));
            }
        }
        return Arrays.copyOf(bytes.array(), bytes.position());
    }

    private PgOutput read(byte[]... messages) throws IOException, SQLException {
        PgOutput output = new PgOutput(
                Map.of(PRODUCTS, rules), _ -> 0, (bytes, from, length) -> new String(bytes, from, length, UTF_8));
        for (byte[] message : messages) {
            output.read(ByteBuffer.wrap(message), batch);
        }
        return output;
    }

    @Test
    void thePositionPassesATransactionOnlyAtItsEnd() throws Exception {
        PgOutput output = read(BEGIN, relation('\1'), UPDATE);
        assertThat(batch.keys()).containsExactly("product:4", "product:5");
        assertThat(output.transactions()).containsExactly(900);
        assertThat(output.position()).isZero();

        output.read(ByteBuffer.wrap(COMMIT), batch);
        assertThat(output.position()).isEqualTo(60);
    }

    @Test
    void aRowWithoutItsOldValuesEndsTheTable() throws Exception {
        read(BEGIN, relation('\0'), UPDATE);
        assertThat(batch.tables()).isEqualTo(rules);
    }

    @Test
    void aRowThatLacksANeededValueEndsTheTable() throws Exception {
        read(BEGIN, relation('\1'), message('U', PRODUCTS, 'N', (short) 1, 'u'));
        assertThat(batch.tables()).isEqualTo(rules);
    }

    @Test
    void damagedMessagesGetAnOrdinaryError() throws SQLException {
        Random random = new Random(Long.getLong("torc.seed", 1));
        int refused = 0;
        for (int round = 0; round < 20_000; round++) {
            byte[][] messages = {
                BEGIN,
                relation('\1'),
                UPDATE,
                message('T', 1, '\0', PRODUCTS),
                message('M', '\1', 0L, "torc", 1, 'x'),
                COMMIT
            };
            int which = random.nextInt(messages.length);
            byte[] damaged = Arrays.copyOf(messages[which], messages[which].length - random.nextInt(3));
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            messages[which] = damaged;
            try {
                read(messages);
            } catch (IOException e) {
                refused++;
            }
        }
        assertThat(refused).isBetween(1_000, 19_000);
    }

    @Test
    void transactionsAreSeenAlsoWhereTheirIdsWrapAround() {
        long wrap = 1L << 32;
        SeenTransactions seen =
                SeenTransactions.parse((wrap - 5) + ":" + (wrap + 10) + ":" + (wrap - 5) + "," + (wrap + 4));
        assertThat(List.of(-6, -4, 3, 9)).allMatch(seen::sees);
        assertThat(List.of(-5, 4, 10, 11)).noneMatch(seen::sees);
    }
}
