package dev.torc.acceptance.matrix;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The life of one key, function, user or source's marks: its steps before, during and after a path. */
final class Row {
    /** Reads the real expiry time, which for a provisional value is its deadline. */
    static final String EXPIRY = "CLIENT NO-TOUCH ON; PEXPIRETIME $; CLIENT NO-TOUCH OFF";

    /** The type, or null for an attribute of servers. */
    final @Nullable Type type;

    final Attribute attribute;
    final boolean isEdited;

    /** A name of letters, digits and underscores that no other row has. */
    final String name;

    final List<Step> before = new ArrayList<>();
    final List<Step> meanwhile = new ArrayList<>();
    final List<Step> after = new ArrayList<>();
    final List<Step> proof;

    /** Reads all that commands show of the row. */
    final Step look;

    private Row(@Nullable Type type, Attribute attribute, boolean isEdited, Step build, long seed) {
        this.type = type;
        this.attribute = attribute;
        this.isEdited = isEdited;
        name = ((type == null ? "" : type.name() + "__") + attribute.name + (isEdited ? "__edited" : ""))
                .replaceAll("\\W", "_");
        proof = steps(attribute.proof, seed);
        // The provisional mark takes the origin's place, and not every path carries that mark.
        String keyClass = attribute.name.equals("provisional") ? "" : "TORC CLASS $; ";
        look = Step.of(type == null ? attribute.reads : "TYPE $; " + keyClass + EXPIRY + "; " + type.family().reads);
        before.addAll(steps(attribute.first, seed));
        if (type != null) {
            before.add(build.withOptions(attribute.options));
            meanwhile.addAll(steps(isEdited ? type.edits() : List.of(), seed + 1));
            after.addAll(steps(type.edits(), seed + 2));
        }
        before.addAll(steps(attribute.then, seed));
        meanwhile.addAll(steps(attribute.meanwhile, seed));
        if (attribute.isCreatedMeanwhile) {
            meanwhile.addFirst(before.stream().reduce(Step::and).orElseThrow());
            before.clear();
        }
        Stream.of(before, meanwhile, after).forEach(steps -> steps.replaceAll(Step::atomic));
    }

    private static List<Step> steps(List<String> texts, long seed) {
        return texts.stream().map(text -> Step.of(text, seed)).toList();
    }

    /** Returns all rows. Those of one type have the same value, so that only their attributes tell them apart. */
    static List<Row> all(Random random) {
        List<Row> rows = new ArrayList<>();
        for (Type type : Type.toRun()) {
            long seed = random.nextLong();
            Step build = Step.of(type.build(), seed);
            for (Attribute attribute : Attribute.ALL) {
                if (attribute.families.contains(type.family())) {
                    boolean isEdited = !attribute.meanwhile.isEmpty() || attribute.isCreatedMeanwhile;
                    rows.add(new Row(type, attribute, isEdited, build, seed));
                    if (attribute.isTwice) {
                        rows.add(new Row(type, attribute, true, build, seed));
                    }
                }
            }
        }
        for (Attribute attribute : Attribute.ALL) {
            if (attribute.families.isEmpty()) {
                rows.add(new Row(null, attribute, false, new Step(List.of()), 0));
            }
        }
        return rows;
    }

    /** Returns the key's first name. Longer names that begin with it are in the same hash slot. */
    String key() {
        return attribute.prefix + "{" + name + "}";
    }

    Step select() {
        return new Step(List.of(List.of("SELECT", Integer.toString(attribute.database))));
    }

    @Override
    public String toString() {
        return "type: " + (type == null ? "none" : type.name() + (isEdited ? ", edited meanwhile" : ""))
                + " | attribute: " + attribute.name;
    }
}
