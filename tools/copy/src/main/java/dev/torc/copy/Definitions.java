package dev.torc.copy;

import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.ListedRule;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.nodes.SlotMap;
import dev.torc.nodes.Work;
import dev.torc.protocol.client.RespValue;
import dev.torc.settings.ShieldRule;
import dev.torc.store.hashing.PlacementRules.Group;
import dev.torc.store.hashing.PlacementRules.Names;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Carries what a server has beside its keys to a target: libraries of functions, rules of the shield, placement rules,
 * search indexes, and users. One thread uses it.
 *
 * <p>Users are carried only with {@code --users}, because a copy of data must not open the target to new passwords
 * unasked.
 */
public final class Definitions {
    private static final String DEFAULT_FLAG = " sanitize-payload ";

    private final ClusterClient target;
    private final Losses losses;

    /** The names of the libraries that were wanted at the last call, or could not be deleted. */
    private final Set<String> known = new HashSet<>();

    /** The patterns of the rules that were wanted at the last call, or could not be removed. */
    private final Set<String> knownRules = new HashSet<>();

    /** The names of the indexes that were wanted at the last call, or could not be dropped. */
    private final Set<String> knownIndexes = new HashSet<>();

    /** The lines of ACL LIST that were written to the target, by the users' names. */
    private final Map<String, String> created = new TreeMap<>();

    /** The placement rules that the target has accepted, or does not need. */
    private final Set<Group> placed = new HashSet<>();

    public Definitions(ClusterClient target, Losses losses) {
        this.target = target;
        this.losses = losses;
    }

    /**
     * Loads libraries, and counts those that stay behind.
     *
     * @param wanted texts in Latin-1, by name
     * @param replaces whether a library replaces one of the target with the same name
     * @param deletes whether to delete the libraries of earlier calls that are no longer wanted
     */
    public void carryLibraries(Map<String, String> wanted, boolean replaces, boolean deletes) throws IOException {
        Map<String, String> behind = new TreeMap<>();
        List<Map<String, String>> present = present(wanted, behind, Definitions::libraries);
        for (String name : known) {
            if (deletes && !wanted.containsKey(name)) {
                behind.put(name, everywhere("FUNCTION", "DELETE", name));
            }
        }
        known.removeIf(name -> behind.getOrDefault(name, "").isEmpty());
        known.addAll(wanted.keySet());
        for (String name : wanted.keySet()) {
            String text = wanted.get(name);
            if (!present.stream().allMatch(at -> replaces ? text.equals(at.get(name)) : at.containsKey(name))) {
                behind.put(name, everywhere("FUNCTION", "LOAD", "REPLACE", text.getBytes(StandardCharsets.ISO_8859_1)));
            }
        }
        count(Loss.FUNCTIONS, behind);
    }

    /**
     * Stores rules of the shield, and counts those that stay behind. The flags are those of {@link #carryLibraries}.
     *
     * @param wanted the rules by pattern
     */
    public void carryRules(Map<String, ShieldRule> wanted, boolean replaces, boolean deletes) throws IOException {
        Map<String, String> behind = new TreeMap<>();
        List<Map<String, ShieldRule>> present = present(wanted, behind, Definitions::rules);
        for (String pattern : knownRules) {
            if (deletes && !wanted.containsKey(pattern)) {
                behind.put(pattern, shield("REMOVE", List.of(pattern)));
            }
        }
        knownRules.removeIf(pattern -> behind.getOrDefault(pattern, "").isEmpty());
        for (ShieldRule rule : wanted.values()) {
            String pattern = rule.pattern();
            if (!present.stream().allMatch(at -> replaces ? rule.equals(at.get(pattern)) : at.containsKey(pattern))) {
                behind.put(pattern, shield("ADD", rule.words()));
            }
            if (behind.getOrDefault(pattern, "").isEmpty()) {
                knownRules.add(pattern);
            }
        }
        count(Loss.SHIELD_RULES, behind);
    }

    /**
     * Adds the placement rules that the target's own do not imply, and counts those that stay behind. None is removed,
     * because the target may need it too. Call this before keys are written, so that they need not move.
     */
    public void carryPlacement(List<Group> wanted) throws IOException {
        Map<String, String> behind = new TreeMap<>();
        placed.retainAll(wanted);
        for (Group group : wanted) {
            String error = placed.contains(group) ? "" : place(group);
            if (error.isEmpty()) {
                placed.add(group);
            } else {
                behind.put(String.join(" ", words(group)), error);
            }
        }
        count(Loss.PLACEMENT_RULES, behind);
    }

    /** Returns the error, or an empty text. What looks like a single Torc server may be a cluster's proxy. */
    private String place(Group group) throws IOException {
        SlotMap map = target.cluster().map();
        try {
            boolean isNeeded = map.isCluster()
                    ? !map.homes().keepsTogether(group.db(), group.names())
                    : target.atSlot(0, node -> node.info("server").isTorc());
            if (isNeeded) {
                Object[] command = latin1(Stream.concat(Stream.of("TORC", "PLACEMENT", "ADD"), words(group).stream()));
                target.atSlot(0, node -> node.ask(command));
                target.cluster().forget();
            }
            return "";
        } catch (RefusedException e) {
            return e.error().contains("need a cluster") ? "" : e.error();
        }
    }

    /**
     * Returns the placement rules of the cluster behind a proxy.
     *
     * @throws RefusedException if this user may not list them, or a Torc server has no cluster
     */
    static List<Group> placement(NodeClient proxy) throws IOException {
        if (!proxy.info("server").isTorc()) {
            return List.of();
        }
        return proxy.call("TORC", "PLACEMENT", "LIST")
                .items(group -> new Group(
                        (int) field(group, "db").integer(),
                        (int) field(group, "slot").integer(),
                        new Names(
                                field(group, "prefixes").items(Definitions::name),
                                field(group, "keys").items(Definitions::name),
                                field(group, "identifiers").integer() != 0)));
    }

    private static RespValue field(RespValue map, String name) throws IOException {
        if (map.get(name) instanceof RespValue value) {
            return value;
        }
        throw new IOException("a reply to TORC PLACEMENT LIST lacks '" + name + "'");
    }

    private static String name(RespValue text) throws IOException {
        return new String(Objects.requireNonNull(text.bytes()), StandardCharsets.ISO_8859_1);
    }

    private static List<String> words(Group group) {
        List<String> words = new ArrayList<>(List.of(Integer.toString(group.db())));
        words.addAll(group.names().words());
        return words;
    }

    private String shield(String subcommand, List<String> words) throws IOException {
        return everywhere(latin1(Stream.concat(Stream.of("SHIELD", subcommand), words.stream())));
    }

    private static Object[] latin1(Stream<String> words) {
        return words.map(word -> word.getBytes(StandardCharsets.ISO_8859_1)).toArray();
    }

    /**
     * Creates search indexes, and counts those that stay behind. The flags are those of {@link #carryLibraries}.
     *
     * @param wanted as {@link #indexes} returns them
     */
    public void carryIndexes(Map<String, List<String>> wanted, boolean replaces, boolean deletes) throws IOException {
        Map<String, String> behind = new TreeMap<>();
        List<Map<String, List<String>>> present = present(wanted, behind, Definitions::indexes);
        for (String name : knownIndexes) {
            if (deletes && !wanted.containsKey(name)) {
                behind.put(name, dropIndex(name));
            }
        }
        knownIndexes.removeIf(name -> behind.getOrDefault(name, "").isEmpty());
        for (String name : wanted.keySet()) {
            List<String> words = wanted.get(name);
            boolean isOther = replaces
                    && isWhole(words)
                    && present.stream().anyMatch(at -> isWhole(at.get(name)) && !words.equals(at.get(name)));
            if (isOther || !present.stream().allMatch(at -> at.containsKey(name))) {
                String error = isOther ? dropIndex(name) : "";
                behind.put(name, error.isEmpty() ? createIndex(words) : error);
            }
            if (isWhole(words) && behind.getOrDefault(name, "").isEmpty()) {
                knownIndexes.add(name);
            }
        }
        count(Loss.INDEXES, behind);
    }

    /** Whether an index is known by more than its name. */
    public static boolean isWhole(@Nullable List<String> index) {
        return index != null && index.size() > 1;
    }

    /** In a cluster the first primary creates the index for all, and the others have it then. */
    private String createIndex(List<String> words) throws IOException {
        if (!isWhole(words)) {
            return "create it again at the target, by FT.CREATE";
        }
        String error = everywhere(latin1(Stream.concat(Stream.of("FT.CREATE"), words.stream())));
        return error.contains("Index already exists") ? "" : error;
    }

    private String dropIndex(String name) throws IOException {
        String error = everywhere(latin1(Stream.of("FT.DROPINDEX", name)));
        return error.matches("(?i).*(unknown index|no such index|index not found).*") ? "" : error;
    }

    /**
     * Creates the users that the target lacks, and counts those that stay behind. Its own users never change, so nobody
     * is locked out.
     *
     * @param wanted lines of ACL LIST, by name
     * @param mayAdd false to create none
     * @param deletes whether to delete the users of earlier calls that are no longer wanted
     * @return the names of the target's own users whose rules are not the wanted ones
     */
    public List<String> carryUsers(Map<String, String> wanted, boolean mayAdd, boolean deletes) throws IOException {
        Map<String, String> behind = new TreeMap<>();
        for (String name : created()) {
            if (wanted.containsKey(name) ? !isSame(wanted.get(name), created.get(name)) : deletes) {
                behind.put(name, everywhere("ACL", "DELUSER", name)); // a changed user is created anew below
                created.keySet().removeIf(other -> "".equals(behind.get(other)));
            }
        }
        List<Map<String, String>> present = present(wanted, behind, Definitions::users);
        List<String> different = new ArrayList<>();
        for (String name : wanted.keySet()) {
            String line = wanted.get(name);
            if (present.stream().allMatch(at -> at.containsKey(name))) {
                if (!present.stream().allMatch(at -> isSame(line, at.get(name)))) {
                    different.add(name);
                }
            } else if (present.stream().anyMatch(at -> at.containsKey(name))) {
                behind.put(name, "only some of the target's primaries have it");
            } else {
                Object[] command = line.replaceFirst("user", "ACL SETUSER").split(" ", -1);
                behind.put(name, mayAdd ? everywhere(command) : "--users copies it");
                if ("".equals(behind.get(name))) {
                    created.put(name, line);
                }
            }
        }
        behind.remove("default"); // every server has it
        count(Loss.USERS, behind);
        return different;
    }

    /**
     * Compares lines of ACL LIST. Redis 7.0 and earlier releases of Torc mostly leave out the flag sanitize-payload.
     */
    private static boolean isSame(String line, @Nullable String other) {
        return other != null && line.replace(DEFAULT_FLAG, " ").equals(other.replace(DEFAULT_FLAG, " "));
    }

    /** Returns the names of the users that were created. */
    public List<String> created() {
        return List.copyOf(created.keySet());
    }

    /** Returns what each primary of the target has. If it does not tell, all that is wanted stays behind. */
    private <T> List<Map<String, T>> present(
            Map<String, T> wanted, Map<String, String> behind, Work.Step<ClusterClient, List<Map<String, T>>> list)
            throws IOException {
        try {
            return wanted.isEmpty() ? List.of() : list.run(target);
        } catch (RefusedException e) {
            wanted.keySet().forEach(name -> behind.put(name, e.error()));
            return List.of();
        }
    }

    /** @param behind an error or an empty text, by name */
    private void count(Loss reason, Map<String, String> behind) {
        behind.values().removeIf(String::isEmpty);
        losses.set(
                reason,
                behind.keySet().stream()
                        .map(name -> name + " (" + behind.get(name) + ")")
                        .toList());
    }

    /**
     * Returns the libraries of each primary: their texts in Latin-1, by name.
     *
     * @throws RefusedException if this user may not list them
     */
    public static List<Map<String, String>> libraries(ClusterClient side) throws IOException {
        return side.atAll(node -> {
            Map<String, String> texts = new TreeMap<>();
            if (TargetMonitor.info(node, "memory").text("number_of_libraries").equals("0")) {
                return texts; // this user need not have the right to list them
            }
            for (RespValue library : list(node, "FUNCTION", "LIST", "WITHCODE")) {
                RespValue name = library.get("library_name");
                RespValue code = library.get("library_code");
                if (name == null || code == null) {
                    throw new IOException(node.address() + ": FUNCTION LIST has a library without name or code");
                }
                texts.put(name.text(), new String(Objects.requireNonNull(code.bytes()), StandardCharsets.ISO_8859_1));
            }
            return texts;
        });
    }

    /**
     * Returns the shield's stored rules of each primary, by pattern. Those of settings stay with their servers.
     *
     * @throws RefusedException if this user may not list them
     */
    public static List<Map<String, ShieldRule>> rules(ClusterClient side) throws IOException {
        return side.atAll(node -> {
            Map<String, ShieldRule> rules = new TreeMap<>();
            if (TargetMonitor.info(node, "shield").number("shield_stored_rules") == 0) {
                return rules; // this user need not have the right to list them
            }
            for (ListedRule listed : ListedRule.allAt(node)) {
                if (listed.isStored()) {
                    rules.put(
                            listed.pattern(),
                            listed.isAdaptive()
                                    ? ShieldRule.adaptive(listed.pattern())
                                    : new ShieldRule(listed.pattern(), listed.withinMs(), listed.isStrict()));
                }
            }
            return rules;
        });
    }

    /**
     * Returns the search indexes of each primary by name: the arguments of FT.CREATE, in Latin-1. Of an index of Redis
     * only the first is known, its name.
     *
     * @throws RefusedException if this user may not list them
     */
    public static List<Map<String, List<String>>> indexes(ClusterClient side) throws IOException {
        return side.atAll(node -> {
            Map<String, List<String>> indexes = new TreeMap<>();
            if (TargetMonitor.info(node, "search").number("search_number_of_indexes") == 0) {
                return indexes; // this user need not have the right to list them
            }
            boolean isTorc = node.info("server").isTorc();
            for (RespValue index : isTorc ? list(node, "FT._LIST", "DEFINITIONS") : list(node, "FT._LIST")) {
                List<String> words = new ArrayList<>();
                for (RespValue word : isTorc ? index.items() : List.of(index)) {
                    words.add(new String(Objects.requireNonNull(word.bytes()), StandardCharsets.ISO_8859_1));
                }
                indexes.put(words.getFirst(), words);
            }
            return indexes;
        });
    }

    /**
     * Returns the lines of ACL LIST by the users' names, for each primary.
     *
     * @throws RefusedException if this user may not list them
     */
    static List<Map<String, String>> users(ClusterClient side) throws IOException {
        return side.atAll(node -> {
            Map<String, String> lines = new TreeMap<>();
            for (RespValue line : list(node, "ACL", "LIST")) {
                lines.put(line.text().split(" ", 3)[1], line.text());
            }
            return lines;
        });
    }

    /** Runs a command at all primaries. Returns the first error, or an empty text. */
    private String everywhere(Object... words) throws IOException {
        List<String> errors = target.atAll(node -> {
            try {
                node.ask(words);
                return "";
            } catch (RefusedException e) {
                if (e.isForTheMoment()) {
                    throw e;
                }
                return e.error().replaceAll("#\\p{XDigit}+", "#…"); // an error may repeat the hashes of passwords
            }
        });
        return errors.stream()
                .filter(text -> !text.matches("|ERR Library not found"))
                .findFirst()
                .orElse("");
    }

    /** Returns the items of a reply, or none if the server lacks the command, as Redis 6 and the first Torc do. */
    private static List<RespValue> list(NodeClient node, String... words) throws IOException {
        try {
            return node.call(words).items();
        } catch (RefusedException e) {
            if (e.error().startsWith("ERR unknown command") || e.error().startsWith("ERR Torc does not run scripts")) {
                return List.of();
            }
            throw e;
        }
    }
}
