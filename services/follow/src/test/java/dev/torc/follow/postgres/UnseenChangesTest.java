package dev.torc.follow.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.follow.apply.ChangeBatch;
import dev.torc.follow.apply.Changes;
import dev.torc.follow.apply.UnseenChanges;
import dev.torc.follow.rules.Rule;
import dev.torc.follow.rules.RulesFile;
import dev.torc.store.marks.Marks.Mark;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The changes that wait for a server, which here shows the transactions up to a number. */
class UnseenChangesTest implements UnseenChanges.Readers<Integer, SQLException> {
    private static final Mark END = new Mark(1_000, 1_000, false);

    private final List<Rule> rules = RulesFile.parse("rules.yml", "a: {keys: 'a:{id}'}\nb: {keys: 'b:{id}'}");
    private final UnseenChanges<Integer, Mark, SQLException> unseen = new UnseenChanges<>(this);
    private final ChangeBatch batch = new ChangeBatch();
    private int shown;

    UnseenChangesTest() throws IOException {}

    @Override
    public List<Integer> unseen(List<Integer> transactions) {
        return transactions.stream().filter(id -> id > shown).toList();
    }

    @Override
    public String complaint() {
        return "lags";
    }

    private void add(int transaction, Rule rule, String id) throws SQLException {
        Changes changes = new Changes();
        changes.addRow(rule, _ -> id);
        unseen.add(List.of(transaction), changes, new Mark(transaction, transaction, false));
    }

    @Test
    void theWatermarkStaysBeforeTheOldestChangeThatIsNotShown() throws SQLException {
        add(1, rules.getFirst(), "1");
        add(2, rules.getFirst(), "2");
        assertThat(unseen.moveSeenTo(batch)).isFalse();
        assertThat(unseen.settled(END).timeMs()).isOne();

        shown = 1;
        assertThat(unseen.moveSeenTo(batch)).isTrue();
        assertThat(batch.keys()).containsExactly("a:1");
        assertThat(unseen.settled(END).timeMs()).isEqualTo(2);
    }

    @Test
    void beyondItsMemoryWholeTablesWaitForTheLastOfTheirRows() throws SQLException {
        add(1, rules.getFirst(), "1");
        String large = "x".repeat((int) (UnseenChanges.BYTES_MAX / 32));
        for (int transaction = 2; transaction <= 33; transaction++) {
            add(transaction, rules.getLast(), large);
        }
        shown = 32;
        unseen.moveSeenTo(batch);
        assertThat(batch.tables()).isEmpty();
        assertThat(unseen.settled(END).offset()).isEqualTo(2);

        shown = 33;
        unseen.moveSeenTo(batch);
        assertThat(batch.keys()).containsExactly("a:1");
        assertThat(batch.tables()).containsExactly(rules.getLast());
        assertThat(unseen.settled(END)).isEqualTo(END);
    }
}
