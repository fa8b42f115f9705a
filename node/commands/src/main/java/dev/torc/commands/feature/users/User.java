package dev.torc.commands.feature.users;

import dev.torc.commands.call.spec.Arguments;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.CommandTable;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.text.Glob;
import dev.torc.store.prefixes.Prefix;
import dev.torc.text.Digests;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A user with passwords, permissions and limits. Immutable once published; a change makes a copy. */
public final class User {
    public static final String DEFAULT = "default";

    private static final String SANITIZE = "sanitize-payload";
    private static final String SKIP_SANITIZE = "skip-sanitize-payload";

    private final CommandTable<?> table;
    private final String name;
    private boolean enabled;
    private boolean needsNoPassword;

    /** Whether RESTORE checks payloads completely. Torc always does, so this flag is only shown. */
    private boolean sanitizes = true;

    /** SHA-256 digests of the passwords in hexadecimal digits. */
    private final Set<String> passwords = new LinkedHashSet<>();

    private Limits limits = Limits.NONE;
    private Permissions rights;
    private final List<Permissions> selectors = new ArrayList<>();
    private boolean unrestricted;

    /** The last result of {@link #rules}, or null if it must be computed. */
    private volatile @Nullable String rules;

    User(String name, CommandTable<?> table, boolean allChannels) {
        this.name = name;
        this.table = table;
        this.rights = new Permissions(table, allChannels);
    }

    User copy() {
        User copy = new User(name, table, false);
        copy.enabled = enabled;
        copy.needsNoPassword = needsNoPassword;
        copy.sanitizes = sanitizes;
        copy.limits = limits;
        copy.passwords.addAll(passwords);
        copy.rights = rights.copy();
        selectors.forEach(selector -> copy.selectors.add(selector.copy()));
        return copy;
    }

    public String name() {
        return name;
    }

    /** Returns whether the user may log in. */
    public boolean isEnabled() {
        return enabled;
    }

    public boolean needsNoPassword() {
        return needsNoPassword;
    }

    Limits limits() {
        return limits;
    }

    /** Returns the maximum number of connections, or 0 for no limit. */
    public int connectionsMax() {
        return limits.connections();
    }

    /** Returns whether the user may do everything without limits, so that no check is needed. */
    public boolean isUnrestricted() {
        return unrestricted;
    }

    // ---- rules

    /**
     * Applies a rule of ACL SETUSER. A selector with its parentheses is one rule.
     *
     * @param allChannels whether a new selector, and the user after {@code reset}, may use all channels
     */
    void apply(String rule, boolean allChannels) throws RuleException {
        rules = null;
        switch (rule.toLowerCase(Locale.ROOT)) {
            case "on" -> enabled = true;
            case "off" -> enabled = false;
            case "nopass" -> {
                needsNoPassword = true;
                passwords.clear();
            }
            case "resetpass" -> {
                needsNoPassword = false;
                passwords.clear();
            }
            case SANITIZE -> sanitizes = true;
            case SKIP_SANITIZE -> sanitizes = false;
            case "clearselectors" -> selectors.clear();
            case "reset" -> reset(allChannels);
            case "" -> {}
            default -> applyByFirstCharacter(rule, allChannels);
        }
        unrestricted = rights.allowsEverything() && limits.requests() == 0;
    }

    private void reset(boolean allChannels) {
        enabled = false;
        needsNoPassword = false;
        passwords.clear();
        sanitizes = true;
        limits = Limits.NONE;
        rights = new Permissions(table, allChannels);
        selectors.clear();
    }

    private void applyByFirstCharacter(String rule, boolean allChannels) throws RuleException {
        char first = rule.isEmpty() ? 0 : rule.charAt(0);
        switch (first) {
            case '>' -> addPassword(hash(rule.substring(1).getBytes(StandardCharsets.ISO_8859_1)));
            case '#' -> addPassword(requireHash(rule.substring(1)));
            case '<' -> removePassword(hash(rule.substring(1).getBytes(StandardCharsets.ISO_8859_1)));
            case '!' -> removePassword(requireHash(rule.substring(1)));
            case '(' -> selectors.add(selector(rule, allChannels));
            default -> {
                if (Limits.isRule(rule)) {
                    limits = limits.with(rule);
                } else {
                    rights.apply(rule);
                }
            }
        }
    }

    private Permissions selector(String rule, boolean allChannels) throws RuleException {
        Permissions selector = new Permissions(table, allChannels);
        for (String part : RuleText.split(rule.substring(1, rule.length() - 1))) {
            selector.apply(part);
        }
        return selector;
    }

    private void addPassword(String hash) {
        passwords.add(hash);
        needsNoPassword = false;
    }

    private void removePassword(String hash) throws RuleException {
        if (!passwords.remove(hash)) {
            throw new RuleException("The password you are trying to remove from the user does not exist");
        }
    }

    private static String requireHash(String text) throws RuleException {
        if (!text.matches("[0-9a-f]{64}")) {
            throw new RuleException(
                    "The password hash must be exactly 64 characters and contain only lowercase hexadecimal characters");
        }
        return text;
    }

    private static String hash(byte[] password) {
        return Digests.hex("SHA-256", password);
    }

    /** Returns the rules that create this user, as in ACL LIST and files, but without {@code user} and the name. */
    public String rules() {
        String known = rules;
        if (known == null) {
            known = describe(flags());
            rules = known;
        }
        return known;
    }

    /** Returns {@link #rules} without the flag that each new user has anyway. A cluster stores this shorter form. */
    String shortRules() {
        return describe(flags().stream().filter(flag -> !flag.equals(SANITIZE)).toList());
    }

    private String describe(List<String> flags) {
        StringBuilder rules = new StringBuilder(String.join(" ", flags));
        passwords.forEach(hash -> rules.append(" #").append(hash));
        rules.append(limits.rules());
        rules.append(' ').append(rights.rules());
        selectors.forEach(
                selector -> rules.append(" (").append(selector.rules()).append(')'));
        return rules.toString();
    }

    /** Returns flags such as {@code on} and {@code nopass}. */
    public List<String> flags() {
        String state = enabled ? "on" : "off";
        String payloads = sanitizes ? SANITIZE : SKIP_SANITIZE;
        return needsNoPassword ? List.of(state, "nopass", payloads) : List.of(state, payloads);
    }

    public List<String> passwordHashes() {
        return List.copyOf(passwords);
    }

    /** Returns the rules for the limits of connections and requests, or an empty string if there are none. */
    public String limitRules() {
        return limits.rules().strip();
    }

    /** Returns the user's own rights, followed by those of each selector. */
    Stream<Permissions> allRights() {
        return Stream.concat(Stream.of(rights), selectors.stream());
    }

    // ---- questions

    /** Returns whether the user may log in with a password. */
    public boolean accepts(byte[] password) {
        if (!enabled) {
            return false;
        }
        byte[] given = hash(password).getBytes(StandardCharsets.ISO_8859_1);
        boolean known = needsNoPassword;
        for (String hash : passwords) {
            known |= MessageDigest.isEqual(hash.getBytes(StandardCharsets.ISO_8859_1), given);
        }
        return known;
    }

    /**
     * Checks a command with the set of rights that allows most of it.
     *
     * @param db the client's database
     */
    Permissions.Verdict verdict(CommandSpec spec, Arguments arguments, KeyPositions keys, int db, int[] wrong) {
        Permissions.Verdict best = rights.verdict(spec, arguments, keys, db, wrong);

        for (int i = 0; i < selectors.size() && best != Permissions.Verdict.ALLOWED; i++) {
            int wrongBefore = wrong[0];
            Permissions.Verdict verdict = selectors.get(i).verdict(spec, arguments, keys, db, wrong);
            if (verdict.compareTo(best) > 0 || verdict == best && wrong[0] > wrongBefore) {
                best = verdict;
            } else {
                wrong[0] = wrongBefore;
            }
        }
        return best;
    }

    /** Returns true if a short command needs no full {@link #verdict}, and counts against no quota. */
    boolean allowsShort(CommandSpec spec, Arguments arguments, int db) {
        return limits().requests() <= 0 && rights.allowsShort(spec, arguments, db);
    }

    /** Returns whether one set of rights allows a command and reading every key of every database. */
    boolean mayRunOnAllKeys(CommandSpec spec) {
        return allRights().anyMatch(each -> each.allowsOnAllKeys(spec));
    }

    /** Returns which keys of a database the user may read by any set of its rights, or null for all. */
    public @Nullable Predicate<String> readableKeys(int db) {
        List<KeyPattern> patterns = keysIn(db).filter(KeyPattern::reads).toList();
        return patterns.stream().anyMatch(KeyPattern::matchesAll) ? null : matching(patterns);
    }

    /** Returns whether one set of rights allows a command and reading every key that has a prefix. */
    public boolean mayRead(Prefix prefix, CommandSpec spec) {
        return allRights()
                .filter(each -> each.allowsCommand(spec))
                .flatMap(each -> each.keysIn(prefix.db()))
                .anyMatch(pattern -> pattern.readsAll(prefix));
    }

    /** Returns which keys of a database the user may write by any set of its rights. */
    public Predicate<String> writableKeys(int db) {
        return matching(keysIn(db).filter(KeyPattern::writes).toList());
    }

    /** Returns whether the user may read all keys of a database, or delete all that match a pattern. */
    public boolean maySeePattern(int db, byte[] glob) {
        try (NativeBuffer copy = NativeBuffer.copyOf(new String(glob, StandardCharsets.ISO_8859_1))) {
            return readableKeys(db) == null
                    || keysIn(db).anyMatch(pattern -> pattern.writesAllMatches(copy.address(), glob.length));
        }
    }

    /** Returns whether the key or prefix of a placement rule concerns the user's own keys. */
    public boolean maySeeRule(int db, String name, boolean isPrefix) {
        byte[] bytes = name.getBytes(StandardCharsets.ISO_8859_1);
        return keysIn(db).anyMatch(pattern -> pattern.covers(bytes, isPrefix));
    }

    /** Returns whether any set of rights allows a command. */
    public boolean mayRun(CommandSpec spec) {
        return allRights().anyMatch(each -> each.allowsCommand(spec));
    }

    /** Returns whether the user's key patterns are the same in all databases. */
    public boolean hasAllDatabases() {
        return allRights().allMatch(Permissions::hasAllDatabases);
    }

    private Stream<KeyPattern> keysIn(int db) {
        return allRights().flatMap(each -> each.keysIn(db));
    }

    private static Predicate<String> matching(List<KeyPattern> patterns) {
        return key -> {
            byte[] name = key.getBytes(StandardCharsets.ISO_8859_1);
            return patterns.stream().anyMatch(each -> each.matchesAll() || Glob.matches(each.glob(), name, false));
        };
    }

    /** Returns whether the user may subscribe to a channel or pattern. */
    boolean mayHear(byte[] channel, boolean isPattern) {
        return allRights().anyMatch(each -> each.allowsChannel(channel, isPattern));
    }

    /** Returns whether a set of rights that allows a command also lets it read every key. */
    boolean readsAllKeys(CommandSpec spec, Arguments arguments, KeyPositions keys, int db) {
        return allRights()
                .anyMatch(each -> each.readsAllKeys()
                        && each.verdict(spec, arguments, keys, db, new int[1]) == Permissions.Verdict.ALLOWED);
    }
}
