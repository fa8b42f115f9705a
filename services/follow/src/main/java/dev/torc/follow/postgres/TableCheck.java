package dev.torc.follow.postgres;

import dev.torc.follow.rules.Rule;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks that the log has what the rules need. It remembers the types that the rules' columns had at first. */
final class TableCheck {
    private final String publication;
    private final Map<List<String>, String> firstTypes = new HashMap<>();

    TableCheck(String publication) {
        this.publication = publication.matches("torc_[a-z0-9_]*") ? publication : Database.quoted(publication);
    }

    /** Returns what the publication lacks. Without it nothing can be read. */
    MissingSetup ofPublication(Catalog catalog) {
        MissingSetup needs = new MissingSetup();
        Catalog.Publication found = catalog.publication();
        if (found == null) {
            needs.add("there is no publication " + publication, "CREATE PUBLICATION " + publication + ";");
        } else if (!found.hasAllChanges()) {
            needs.add(
                    "publication " + publication + " leaves changes out, or hides partitions",
                    "ALTER PUBLICATION " + publication
                            + " SET (publish = 'insert, update, delete, truncate', publish_via_partition_root = false);");
        }
        return needs;
    }

    /** Returns what the tables lack. Identities come first, since a published table without one refuses updates. */
    MissingSetup ofTables(Catalog catalog, List<Rule> rules) {
        MissingSetup identities = new MissingSetup();
        MissingSetup entries = new MissingSetup();
        for (Rule rule : rules) {
            List<Catalog.Relation> relations = catalog.of(rule);
            if (relations.isEmpty()) {
                identities.add("there is no table " + rule.table()
                        + " (expected: a name as the catalog has it, and SCHEMA. before it outside the search path)");
            }
            for (Catalog.Relation relation : relations) {
                if (relation.kind() == 'r' && relation.isLogged()) {
                    checkColumns(rule, relation, identities);
                    checkEntry(relation, relations.getFirst(), entries);
                } else if (relation.kind() == 'p') {
                    checkEntry(relation, relations.getFirst(), entries);
                } else {
                    identities.add(relation.name() + " writes no log (expected: a table that is not unlogged, foreign"
                            + " or a view)");
                }
            }
        }
        identities.addAll(entries);
        return identities;
    }

    private void checkColumns(Rule rule, Catalog.Relation relation, MissingSetup needs) {
        String full = "ALTER TABLE " + relation.name() + " REPLICA IDENTITY FULL;";
        if (!relation.hasIdentity()) {
            needs.add(relation.name() + " has no replica identity", full);
        }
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
                needs.add("the log lacks the old values of " + what, full);
            }
        }
    }

    private void checkEntry(Catalog.Relation relation, Catalog.Relation root, MissingSetup needs) {
        String alter = "ALTER PUBLICATION " + publication;
        if (relation.entry() == 0) {
            String name = root.kind() == 'p' ? root.name() : relation.name();
            String only = root.kind() == 'p' ? "" : "ONLY ";
            needs.add("publication " + publication + " lacks " + name, alter + " ADD TABLE " + only + name + ";");
        } else if (relation.isFiltered()) {
            needs.add(
                    "publication " + publication + " has only some rows or columns of " + relation.name(),
                    alter + " DROP TABLE ONLY " + relation.name() + ";",
                    alter + " ADD TABLE ONLY " + relation.name() + ";");
        }
    }
}
