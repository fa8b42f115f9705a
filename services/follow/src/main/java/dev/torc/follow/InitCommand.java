package dev.torc.follow;

import dev.torc.follow.init.MysqlTables;
import dev.torc.follow.init.Proposal;
import dev.torc.follow.init.Table;
import dev.torc.follow.mysql.MysqlDatabase;
import dev.torc.follow.mysql.Session;
import dev.torc.follow.postgres.Database;
import dev.torc.terminal.TerminalCommand;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code torc follow init}: proposes rules from the primary keys of a database. */
@Command(
        name = "init",
        description = "Generate rules from the primary keys of a PostgreSQL, MySQL or MariaDB database.",
        footer = {"", "It only reads. An example:", "  torc follow init --database postgresql://db/shop > rules.yml"})
final class InitCommand extends TerminalCommand {
    @Parameters(paramLabel = "TABLE", description = "a table's name, or SCHEMA.NAME (default: all tables)")
    private List<String> names = new ArrayList<>();

    @Mixin
    private DatabaseOptions database = new DatabaseOptions();

    @Option(
            names = "--as",
            paramLabel = "FORM",
            description = "key style: keys (plain, the default), caches (Java client) or spring (@Cacheable)")
    private String form = "keys";

    @Override
    protected int work() throws IOException {
        Proposal.Form chosen = Arrays.stream(Proposal.Form.values())
                .filter(each -> each.name().equalsIgnoreCase(form))
                .findFirst()
                .orElseThrow(() -> terminal.wrongOption("--as " + form + " (expected: keys, caches or spring)"));
        MysqlDatabase mysql = database.mysql();
        Proposal proposal = new Proposal(named(mysql == null ? tables(database.database()) : tables(mysql)), chosen);
        if (!proposal.hasRules()) {
            List<String> reasons = proposal.yaml()
                    .lines()
                    .dropWhile(line -> !line.isEmpty())
                    .filter(line -> !line.isEmpty())
                    .map(line -> "\n  " + line.substring("# ".length()))
                    .toList();
            throw new IOException((mysql == null ? database.database() : mysql) + " has no table for a rule"
                    + String.join("", reasons));
        }
        terminal.out().print(proposal.yaml());
        return ExitCode.OK;
    }

    private static List<Table> tables(MysqlDatabase mysql) throws IOException {
        try (Session session = mysql.connect()) {
            return MysqlTables.readAll(session);
        }
    }

    private static List<Table> tables(Database postgres) throws IOException {
        try (Connection connection = postgres.connect()) {
            return Table.readAll(connection);
        } catch (SQLException e) {
            throw postgres.failure(e);
        }
    }

    private List<Table> named(List<Table> all) throws IOException {
        for (String name : names) {
            if (all.stream().noneMatch(table -> table.isCalled(name))) {
                throw new IOException("there is no table " + name + " (expected: a name as the catalog has it, and"
                        + " SCHEMA. before it outside the search path; no partition or view)");
            }
        }
        return all.stream()
                .filter(table -> names.isEmpty() || names.stream().anyMatch(table::isCalled))
                .toList();
    }
}
