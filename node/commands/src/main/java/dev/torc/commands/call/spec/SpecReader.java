package dev.torc.commands.call.spec;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads what the dispatcher needs from the spec files, without the documentation. This runs at every start before the
 * server listens, so it must be fast.
 */
final class SpecReader {
    /** The files. Their order decides the specs' indexes. */
    private static final List<String> FILES = List.of(
            "string",
            "generic",
            "connection",
            "server",
            "torc",
            "caching",
            "shield",
            "region",
            "memcached",
            "hash",
            "list",
            "set",
            "sorted-set",
            "bitmap",
            "hyperloglog",
            "bloom",
            "geo",
            "stream",
            "json",
            "search",
            "transactions",
            "pubsub",
            "scripting",
            "cluster");

    private SpecReader() {}

    /** Reads all specs by full name, containers before their subcommands. */
    static Map<String, CommandSpec> readAll() {
        Map<String, CommandSpec> specs = new LinkedHashMap<>();
        for (String file : FILES) {
            read(SpecLines.ofGroup(file), file, specs);
        }
        return specs;
    }

    /** Adds the specs of one file to {@code specs}. */
    static void read(SpecLines lines, String file, Map<String, CommandSpec> specs) {
        String group = "";
        while (lines.advance()) {
            switch (lines.keyword()) {
                case "group" -> group = lines.rest();
                case "command" -> {
                    Block block = Block.read(lines);
                    int bar = block.fullName.indexOf('|');
                    CommandSpec container = bar < 0 ? null : specs.get(block.fullName.substring(0, bar));
                    if (bar >= 0 && container == null) {
                        throw new IllegalStateException("no container before " + block.fullName);
                    }
                    CommandSpec spec = new CommandSpec(specs.size(), file, group, container, block);
                    if (specs.put(block.fullName, spec) != null) {
                        throw new IllegalStateException("two specs of " + block.fullName);
                    }
                }
                default -> throw lines.unexpected();
            }
        }
    }

    /** The content of one block of a file. */
    static final class Block {
        final String fullName;
        int arity;
        long flags;
        long traits;
        int categories;
        List<String> databases = List.of();

        @Nullable EventSpec event;

        List<String> tips = List.of();
        final List<KeySpec> keys = new ArrayList<>(1);

        private Block(String fullName) {
            this.fullName = fullName;
        }

        /** Reads a block. {@code lines} is at its {@code command} line, and ends at its last line. */
        static Block read(SpecLines lines) {
            Block block = new Block(lines.rest());
            while (lines.advance()) {
                switch (lines.keyword()) {
                    case "arity" -> block.arity = Integer.parseInt(lines.rest());
                    case "flags" -> {
                        for (String flag : words(lines.rest())) {
                            block.flags |= CommandFlag.bitOf(flag);
                        }
                    }
                    case "acl" -> {
                        for (String category : words(lines.rest())) {
                            block.categories |= AclCategory.valueOf(category.toUpperCase(Locale.ROOT))
                                    .bit();
                        }
                    }
                    case "traits" -> {
                        for (String trait : words(lines.rest())) {
                            block.traits |= Trait.bitOf(trait);
                        }
                    }
                    case "databases" -> block.databases = List.of(words(lines.rest()));
                    case "event" -> block.event = EventSpec.parse(words(lines.rest()));
                    case "tips" -> block.tips = List.of(words(lines.rest()));
                    case "key" -> block.keys.add(KeySpec.parse(lines.rest()));
                    case "docs" -> {
                        lines.skipBlock();
                        return block;
                    }
                    default -> throw lines.unexpected();
                }
            }
            throw new IllegalStateException("no docs for " + block.fullName);
        }

        private static String[] words(String line) {
            return line.split(" ", -1);
        }
    }
}
