package dev.torc.follow.postgres;

import dev.torc.follow.apply.MissingSetup;
import dev.torc.follow.apply.MissingSetup.Step;
import dev.torc.follow.rules.Row;
import dev.torc.follow.rules.Rule;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Checks that the log has what the rules need. It remembers the types that the rules' columns had at first. */
final class TableCheck {
    private final String publication;
    /** The publication's name as SQL needs it. */
    private final String sqlName;

    private final Map<List<String>, String> firstTypes = new HashMap<>();

    TableCheck(String publication) {
        this.publication = publication;
        this.sqlName = publication.matches("torc_[a-z0-9_]*") ? publication : Database.quoted(publication);
    }

    private void checkPublication(Catalog catalog, MissingSetup needs) {
        Catalog.Publication found = catalog.publication();
        if (found == null) {
            needs.add("there is no publication " + sqlName, "CREATE PUBLICATION " + sqlName + ";");
        } else if (!found.hasAllChanges()) {
            needs.add(
                    "publication " + sqlName + " leaves changes out, or hides partitions",
                    Step.PUBLISH,
                    "ALTER PUBLICATION " + sqlName
                            + " SET (publish = 'insert, update, delete, truncate', publish_via_partition_root = false);");
        }
    }

    /** Returns what the publication and the tables lack. */
    MissingSetup of(Connection connection, Catalog catalog, List<Rule> rules) throws SQLException {
        MissingSetup needs = new MissingSetup();
        checkPublication(catalog, needs);
        UpdateCheck updates = new UpdateCheck(publication, sqlName);
        Catalog.Publication found = catalog.publication();
        for (Rule rule : rules) {
            List<Catalog.Relation> relations = catalog.of(rule);
            if (relations.isEmpty()) {
                needs.add("there is no table " + rule.table()
                        + " (expected: a name as the catalog has it, and SCHEMA. before it outside the search path)");
            } else {
                checkSpellings(rule, relations.getFirst(), needs);
            }
            for (Catalog.Relation relation : relations) {
                if (relation.kind() == 'r' && relation.isLogged()) {
                    checkIdentity(relation, relations.getFirst(), needs, updates);
                    checkColumns(rule, relation, needs, updates);
                    checkEntry(relation, relations.getFirst(), needs);
                    if (found == null || !found.hasAllChanges() || !relation.isPublished() || relation.isFiltered()) {
                        updates.becomesPublished(relation);
                    }
                } else if (relation.kind() == 'p') {
                    checkEntry(relation, relations.getFirst(), needs);
                } else {
                    needs.add(relation.name() + " writes no log (expected: a table that is not unlogged, foreign"
                            + " or a view)");
                }
            }
        }
        updates.run(connection, catalog, needs);
        return needs;
    }

    private static void checkIdentity(
            Catalog.Relation relation, Catalog.Relation root, MissingSetup needs, UpdateCheck updates) {
        if (relation.hasIdentity()) {
            return;
        }
        needFullIdentity(relation.name() + " has no replica identity", relation, needs, updates);
        if (root.kind() == 'p' && !root.hasIdentity()) {
            needs.advise(
                    root.name() + " has no primary key, so each new partition will refuse updates and deletes until"
                            + " it gets REPLICA IDENTITY FULL",
                    Step.PREPARE);
        }
    }

    private static void needFullIdentity(
            String problem, Catalog.Relation relation, MissingSetup needs, UpdateCheck updates) {
        needs.advise(problem, Step.SET_IDENTITY, "ALTER TABLE " + relation.name() + " REPLICA IDENTITY FULL;");
        updates.becomesFull(relation);
    }

    private void checkColumns(Rule rule, Catalog.Relation relation, MissingSetup needs, UpdateCheck updates) {
        for (String name : rule.columns()) {
            Catalog.Column column = relation.columns().get(name);
            String what = "column " + name + " of " + relation.name();
            if (column == null) {
                needs.add(what + " does not exist, but the rule for " + rule.table() + " needs it");
                continue;
            }
            String firstType = firstTypes.computeIfAbsent(List.of(rule.table(), name), _ -> column.type());
            if (!firstType.equals(column.type())) {
                needs.add(what + " has changed from " + firstType + " to " + column.type()
                        + ". Check that the rule still makes the right keys, and start the follower again");
            } else if (column.isGenerated()) {
                needs.add(what + " is generated, so the log lacks it");
            } else if (!column.isInIdentity() && relation.hasIdentity()) {
                needFullIdentity(
                        "the log lacks the old values of " + what
                                + ", so each UPDATE and DELETE invalidates the whole table",
                        relation,
                        needs,
                        updates);
            }
        }
    }

    /** An application may name a row by any spelling that a query accepts, and the log has only one. */
    private static void checkSpellings(Rule rule, Catalog.Relation table, MissingSetup needs) {
        table.columns().forEach((name, column) -> {
            String what = "column " + name + " of " + table.name();
            if (column.ignoresMore()) {
                needs.add("the collation of " + what + " ignores more than the letter case, so a row has many keys"
                        + " (expected: keys and tags of another column)");
            } else if (column.ignoresCase() && keepsCase(rule, name)) {
                needs.add(what + " ignores the letter case, so a row has many keys (expected: {" + name
                        + "|lower} in the rule, and an application that lowers the value in its keys and tags)");
            }
        });
    }

    private static boolean keepsCase(Rule rule, String column) {
        Row small = _ -> "a";
        Row capital = name -> name.equals(column) ? "A" : "a";
        return Stream.concat(rule.keys().stream(), rule.tags().stream())
                .anyMatch(template -> !Objects.equals(template.of(small), template.of(capital)));
    }

    private void checkEntry(Catalog.Relation relation, Catalog.Relation root, MissingSetup needs) {
        String alter = "ALTER PUBLICATION " + sqlName;
        if (relation.entry() == Catalog.EXCEPTED) {
            needs.add("publication " + sqlName + " has all tables except " + relation.name()
                    + " (expected: an EXCEPT clause without it, or another --publication)");
        } else if (!relation.isPublished()) {
            String name = root.kind() == 'p' ? root.name() : relation.name();
            String only = root.kind() == 'p' ? "" : "ONLY ";
            needs.add(
                    "publication " + sqlName + " lacks " + name,
                    Step.PUBLISH,
                    alter + " ADD TABLE " + only + name + ";");
        } else if (relation.isFiltered()) {
            String problem = "publication " + sqlName + " has only some rows or columns of " + relation.name();
            needs.add(problem, alter + " DROP TABLE ONLY " + relation.name() + ";");
            needs.add(problem, Step.PUBLISH, alter + " ADD TABLE ONLY " + relation.name() + ";");
        }
    }
}
