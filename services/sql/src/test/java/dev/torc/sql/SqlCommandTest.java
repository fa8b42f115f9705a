package dev.torc.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.nodes.Cluster;
import dev.torc.peers.Large;
import dev.torc.sql.keys.Limits;
import dev.torc.sql.keys.QueryException;
import dev.torc.sql.keys.ShardReader;
import dev.torc.sql.keys.Shards;
import dev.torc.sql.process.Result;
import dev.torc.sql.process.SqlProcess;
import dev.torc.terminal.CommandRunner;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code torc sql} and its child process. */
@Large
class SqlCommandTest extends WithShop {
    private static final Limits PATIENT = new Limits(300, 10, 1000, 10);

    @Test
    void aResultThatIsCutOffFailsTheCommand() {
        CommandRunner run = CommandRunner.run(
                new SqlCommand(),
                "--server",
                shop.address(),
                "--rows=2",
                "--timeout=300",
                "select count(*) from keys",
                "select name, age from \"user:*\" order by key");
        assertThat(run.err()).contains("only the first 2 rows are shown: raise --rows");
        assertThat(run.out().lines()).containsExactly("column1", "     15", "name  age", "Ann    30", "Bob    41");
        assertThat(run.exitCode()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--rows=0", "--format=xml", "--server=127.0.0.1:port", "--memory=1mb"})
    void aWrongOptionSaysWhatIsExpected(String option) {
        CommandRunner run = CommandRunner.run(new SqlCommand(), "--server", shop.address(), option, "select 1");
        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("(expected: ");
    }

    @Test
    void usersTextStaysTextInEachFormat() {
        assertThat(printed(Format.TABLE)).endsWith("\\x1b,\"  NULL\n");
        assertThat(printed(Format.CSV)).isEqualTo("a,b\n\"\033,\"\"\",\n");
        assertThat(printed(Format.JSON)).contains("[[\"\\u001b,\\\"\",null]]");
    }

    @Test
    void csvHasNoFormulasAndKeepsItsNumbers() {
        List<Object> cells = List.of("=1+1", "+a", "-1+1", "@a", " =1", "\t=1", "＝1", "a;=1", "a=1", "-5", -5L, -0.5);
        StringWriter text = new StringWriter();
        Format.CSV.print(new Result(List.of("=a"), List.of(cells), false), new PrintWriter(text));
        assertThat(text.toString()).isEqualTo("'=a\n'=1+1,'+a,'-1+1,'@a,' =1,\"'\t=1\",'＝1,\"a;=1\",a=1,-5,-5,-0.5\n");
    }

    private static String printed(Format format) {
        StringWriter text = new StringWriter();
        format.print(
                new Result(List.of("a", "b"), List.of(Arrays.asList("\033,\"", null)), false), new PrintWriter(text));
        return text.toString();
    }

    @Test
    void aQueryThatTakesTooMuchEndsAndTheNextOneRuns() throws Exception {
        try (SqlProcess process = new SqlProcess(64)) {
            assertThatThrownBy(() -> run(process, "select 1 / 0", PATIENT))
                    .isInstanceOf(QueryException.class)
                    .hasMessageContaining("zero");
            assertThatThrownBy(() -> run(process, "select * from users", PATIENT))
                    .hasMessageContaining("expected: keys, or a pattern");
            String endless = "with recursive n(i) as (values 1 union all select i from n) select count(*) from n";
            assertThatThrownBy(() -> run(process, endless, new Limits(2, 1, 1, 1)))
                    .hasMessageContaining("more than 2 s");
            assertThat(run(process, "select 1.5, date '2020-01-02', null", PATIENT)
                            .rows())
                    .hasToString("[[1.5, 2020-01-02, null]]");
            Result none = run(process, "select key from keys where key like 'nobody:%'", PATIENT);
            assertThat(none.rows()).isEmpty();
            assertThatThrownBy(() -> run(process, "select repeat(key, 50000000) from keys", PATIENT))
                    .hasMessageContaining("more than 64 MB");
        }
    }

    private static Result run(SqlProcess process, String sql, Limits limits) throws IOException {
        try (Shards shards = new Shards(Cluster.at(shop.address()), false, 0)) {
            return process.run(
                    sql,
                    new ShardReader(shards, limits),
                    limits,
                    keys -> assertThat(keys).isPositive());
        }
    }
}
