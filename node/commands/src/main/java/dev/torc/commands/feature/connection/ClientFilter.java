package dev.torc.commands.feature.connection;

import dev.torc.commands.call.CommandException;
import dev.torc.protocol.reply.Errors;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The filters of CLIENT LIST and CLIENT KILL, which must all match. {@code NOT-} before a name turns a filter around.
 * Of two filters with the same name the later one counts.
 */
final class ClientFilter {
    private static final String NOT = "not-";
    private static final String FLAGS = "ABEIMNOPRSTUbcdeirtux";
    private static final Set<String> TYPES = Set.of("normal", "master", "primary", "slave", "replica", "pubsub");
    private static final Set<String> REVERSIBLE =
            Set.of("id", "type", "user", "addr", "laddr", "ip", "name", "lib-name", "lib-ver", "flags", "db", "capa");
    private static final Set<String> PLAIN = Set.of("skipme", "maxage", "idle");

    private final ConnectionCall call;
    private final boolean kills;
    private final Map<String, Predicate<ListedClient>> filters = new HashMap<>();

    /** The ids that the filter ID names, in their order; null without it. */
    private @Nullable List<Long> ids;

    private ClientFilter(ConnectionCall call, boolean kills) {
        this.call = call;
        this.kills = kills;
    }

    /**
     * Returns the clients that match the filters from the call's third argument on, or null after an error reply.
     *
     * @param kills whether the command is CLIENT KILL, which spares its caller by default
     */
    static @Nullable List<ListedClient> choose(ConnectionCall call, boolean kills) {
        ClientFilter filter = new ClientFilter(call, kills);
        if (kills) {
            filter.filters.put("skipme", client -> client.id() != call.client().id());
        }
        int next = 2;
        try {
            while (next < call.count()) {
                next = filter.read(next);
            }
        } catch (CommandException e) {
            call.reply().error(e.reply()); // a proxy has no dispatcher that would do it
            return null;
        }
        return filter.matching();
    }

    private List<ListedClient> matching() {
        Stream<ListedClient> candidates =
                ids == null ? call.clients().stream() : ids.stream().flatMap(id -> Stream.ofNullable(call.client(id)));
        return candidates
                .filter(client -> filters.values().stream().allMatch(filter -> filter.test(client)))
                .toList();
    }

    /** Reads the filter whose name is argument {@code i}. Returns the argument behind it. */
    private int read(int i) {
        String name = call.text(i).toLowerCase(Locale.ROOT);
        if (!isFilter(name) || i + 1 == call.count()) {
            throw new CommandException(Errors.SYNTAX);
        }
        boolean reversed = name.startsWith(NOT);
        String subject = reversed ? name.substring(NOT.length()) : name;
        if (subject.equals("id")) {
            return readIds(i + 1, reversed);
        }
        Predicate<ListedClient> filter = filter(subject, i + 1, reversed);
        filters.put(name, reversed ? filter.negate() : filter);
        return i + 2;
    }

    private static boolean isFilter(String name) {
        return PLAIN.contains(name) || REVERSIBLE.contains(name.startsWith(NOT) ? name.substring(NOT.length()) : name);
    }

    private int readIds(int first, boolean reversed) {
        List<Long> named = new ArrayList<>();
        int i = first;
        for (; i < call.count() && call.isInteger(i); i++) {
            named.add(call.integer(i));
        }
        if (kills && (named.isEmpty() || named.stream().anyMatch(id -> id < 1))) {
            throw new CommandException(ConnectionErrors.CLIENT_ID_NOT_POSITIVE);
        }
        if (!kills
                && (named.isEmpty()
                        || i < call.count() && !isFilter(call.text(i).toLowerCase(Locale.ROOT)))) {
            throw new CommandException(ConnectionErrors.BAD_CLIENT_ID);
        }
        if (reversed) {
            Set<Long> spared = Set.copyOf(named);
            filters.put("not-id", client -> !spared.contains(client.id()));
        } else {
            ids = kills ? named.stream().distinct().toList() : named;
        }
        return i;
    }

    /** Returns the filter whose value is argument {@code i}. */
    private Predicate<ListedClient> filter(String subject, int i, boolean reversed) {
        String value = call.text(i);
        String shown = (reversed ? NOT + subject : subject).toUpperCase(Locale.ROOT);
        String where = " found in the " + (reversed ? shown : "provided") + " filter: " + value;
        return switch (subject) {
            case "type" -> ofType(value);
            case "user" -> {
                require(call.hasUser(value), ConnectionErrors.noSuchUser(value));
                yield client -> client.user().equals(value);
            }
            case "addr" -> client -> client.endpoints().remote().equals(value);
            case "laddr" -> client -> client.endpoints().local().equals(value);
            case "ip" -> client -> hasAddress(client, value);
            case "name" -> client -> !value.isEmpty() && client.name().equals(value);
            case "lib-name" ->
                client -> !value.isEmpty() && client.libraryName().equals(value);
            case "lib-ver" ->
                client -> !value.isEmpty() && client.libraryVersion().equals(value);
            case "flags" -> withLetters(value, FLAGS, ClientList::flags, "ERR Unknown flags" + where);
            case "capa" -> withLetters(value, "r", ClientList::capabilities, "ERR Unknown capa" + where);
            case "db" -> inDatabase(i, shown);
            case "maxage" -> since(i, subject, ListedClient::createdMs);
            case "idle" -> since(i, subject, ListedClient::lastActiveMs);
            default -> skipping(i);
        };
    }

    /** Monitors are "normal". The link to a primary is no client in Torc. */
    private Predicate<ListedClient> ofType(String value) {
        String type = value.toLowerCase(Locale.ROOT);
        require(TYPES.contains(type), ConnectionErrors.unknownClientType(value));
        return client -> client.flags().contains("S")
                ? type.equals("slave") || type.equals("replica")
                : type.equals(client.flags().contains("P") ? "pubsub" : "normal");
    }

    private static boolean hasAddress(ListedClient client, String ip) {
        String address = client.endpoints().remote();
        String host = address.substring(0, Math.max(0, address.lastIndexOf(':')));
        return host.equals(ip) || host.equals("[" + ip + "]");
    }

    private Predicate<ListedClient> withLetters(
            String wanted, String known, Function<ListedClient, String> lettersOf, String error) {
        int[] letters = wanted.chars().distinct().toArray();
        require(hasAll(known, letters), error);
        return client -> hasAll(lettersOf.apply(client), letters);
    }

    private static boolean hasAll(String text, int[] letters) {
        return Arrays.stream(letters).allMatch(letter -> text.indexOf(letter) >= 0);
    }

    private Predicate<ListedClient> inDatabase(int i, String name) {
        long db = integer(i, name);
        int last = call.databases() - 1;
        require(db >= 0 && db <= last, "ERR " + name + " number should be between 0 and " + last);
        return client -> client.db() == db;
    }

    /** Matches clients for which at least so many seconds have passed since a moment. */
    private Predicate<ListedClient> since(int i, String name, ToLongFunction<ListedClient> momentMs) {
        long seconds = integer(i, name);
        require(seconds >= 1, "ERR " + name + " should be greater than 0");
        return client -> (call.nowMs() - momentMs.applyAsLong(client)) / 1000 >= seconds;
    }

    private Predicate<ListedClient> skipping(int i) {
        boolean skips = call.is(i, "yes");
        require(skips || call.is(i, "no"), Errors.SYNTAX.text());
        return client -> !skips || client.id() != call.client().id();
    }

    private static void require(boolean condition, String error) {
        if (!condition) {
            throw new CommandException(error);
        }
    }

    private long integer(int i, String name) {
        require(call.isInteger(i), "ERR " + name + " is not an integer or out of range");
        return call.integer(i);
    }
}
