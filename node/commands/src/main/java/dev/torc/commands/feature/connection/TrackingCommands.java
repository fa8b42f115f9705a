package dev.torc.commands.feature.connection;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.HostedClient;
import dev.torc.commands.feature.events.KeyWatch;
import dev.torc.commands.feature.tracking.ClientTracking;
import dev.torc.commands.feature.tracking.ClientTracking.Choice;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** CLIENT TRACKING, CACHING, TRACKINGINFO and GETREDIR. */
final class TrackingCommands {
    private TrackingCommands() {}

    static void register(CommandRegistry.Builder commands) {
        commands.on("client|tracking", TrackingCommands::track)
                .on("client|caching", TrackingCommands::cache)
                .on("client|trackinginfo", TrackingCommands::info)
                .on("client|getredir", call -> {
                    ClientTracking how = ClientTracking.of(call.client());
                    call.reply().integer(how == null ? -1 : how.redirect());
                });
    }

    /** The options of CLIENT TRACKING. */
    private static final class Options {
        long redirect;
        boolean broadcast;
        boolean optIn;
        boolean optOut;
        boolean noLoop;
        final List<byte[]> prefixes = new ArrayList<>();
    }

    private static void track(Call call) {
        Options options = read(call);
        if (options.redirect != 0
                && lacksTarget(call, options)
                && call.client().hosted() instanceof HostedClient hosted
                && hosted.isReplaying()
                && hosted.awaitPeer()) {
            return;
        }
        if (call.is(2, "on")) {
            String error = conflict(options, ClientTracking.of(call.client()));
            if (error != null) {
                throw new CommandException(error);
            }
            ClientTracking how = tracking(options, ClientTracking.of(call.client()));
            if (!KeyWatch.of(call.server()).track(call.client(), how)) {
                throw new CommandException(ConnectionErrors.TOO_MANY_PREFIXES);
            }
            if (call.server().clients().get(options.redirect) instanceof Client target
                    && target.hosted() instanceof HostedClient session) {
                session.becomeRedirectTarget();
            }
        } else if (call.is(2, "off")) {
            KeyWatch.of(call.server()).trackNoMore(call.client());
        } else {
            throw new CommandException(Errors.SYNTAX);
        }
        call.reply().ok();
    }

    private static boolean lacksTarget(Call call, Options options) {
        return !call.client().sees(call.server().clients().get(options.redirect));
    }

    private static Options read(Call call) {
        Options options = new Options();
        for (int i = 3; i < call.count(); i++) {
            boolean more = i + 1 < call.count();
            if (call.is(i, "redirect") && more) {
                i++;
                if (options.redirect != 0) {
                    throw new CommandException("ERR A client can only redirect to a single other client");
                }
                options.redirect = call.requireInteger(i);
                if (lacksTarget(call, options)
                        && !(call.client().hosted() instanceof HostedClient hosted && hosted.isReplaying())) {
                    throw new CommandException("ERR The client ID you want redirect to does not exist");
                }
            } else if (call.is(i, "bcast")) {
                options.broadcast = true;
            } else if (call.is(i, "optin")) {
                options.optIn = true;
            } else if (call.is(i, "optout")) {
                options.optOut = true;
            } else if (call.is(i, "noloop")) {
                options.noLoop = true;
            } else if (call.is(i, "prefix") && more) {
                options.prefixes.add(call.bytes(++i));
            } else {
                throw new CommandException(Errors.SYNTAX);
            }
        }
        return options;
    }

    /** Returns an error if the options exclude each other or do not fit the client's current tracking, or null. */
    private static @Nullable String conflict(Options options, @Nullable ClientTracking now) {
        if (!options.broadcast && !options.prefixes.isEmpty()) {
            return "ERR PREFIX option requires BCAST mode to be enabled";
        }
        if (now != null && now.broadcast() != options.broadcast) {
            return "ERR You can't switch BCAST mode on/off before disabling tracking for this client, and then re-enabling"
                    + " it with a different mode.";
        }
        if (options.broadcast && (options.optIn || options.optOut)) {
            return "ERR OPTIN and OPTOUT are not compatible with BCAST";
        }
        if (options.optIn && options.optOut) {
            return "ERR You can't specify both OPTIN mode and OPTOUT mode";
        }
        if (now != null
                && (options.optIn && now.choice() == Choice.OPTOUT || options.optOut && now.choice() == Choice.OPTIN)) {
            return "ERR You can't switch OPTIN/OPTOUT mode before disabling tracking for this client, and then re-enabling"
                    + " it with a different mode.";
        }
        return options.broadcast ? overlap(options.prefixes, now) : null;
    }

    /** Returns an error if prefixes overlap, because the client would be told of a key twice, or null. */
    private static @Nullable String overlap(List<byte[]> prefixes, @Nullable ClientTracking now) {
        Set<byte[]> overlapping = overlapping(prefixes);
        for (int i = 0; i < prefixes.size(); i++) {
            byte[] prefix = prefixes.get(i);
            byte[] known = now == null ? null : firstOverlapping(now.prefixes(), prefix);
            if (known != null) {
                return overlapError(prefix, "an existing", known);
            }
            for (int k = i + 1; overlapping.contains(prefix) && k < prefixes.size(); k++) {
                if (overlap(prefix, prefixes.get(k))) {
                    return overlapError(prefix, "another provided", prefixes.get(k));
                }
            }
        }
        return null;
    }

    /** Returns the prefixes that overlap with another one. In sorted order, a prefix's extensions follow it. */
    private static Set<byte[]> overlapping(List<byte[]> prefixes) {
        Set<byte[]> found = new TreeSet<>(Arrays::compareUnsigned);
        byte[] shortest = null;
        for (byte[] prefix : prefixes.stream().sorted(Arrays::compareUnsigned).toList()) {
            if (shortest != null && overlap(shortest, prefix)) {
                found.add(shortest);
                found.add(prefix);
            } else {
                shortest = prefix;
            }
        }
        return found;
    }

    /** @param known prefixes of which only the empty one may overlap with others */
    private static byte @Nullable [] firstOverlapping(NavigableSet<byte[]> known, byte[] prefix) {
        return Stream.of(known.floor(new byte[0]), known.floor(prefix), known.ceiling(prefix))
                .filter(near -> near != null && overlap(near, prefix))
                .findFirst()
                .orElse(null);
    }

    private static boolean overlap(byte[] a, byte[] b) {
        int length = Math.min(a.length, b.length);
        return Arrays.equals(a, 0, length, b, 0, length);
    }

    private static String overlapError(byte[] prefix, String which, byte[] other) {
        return "ERR Prefix '" + text(prefix) + "' overlaps with " + which + " prefix '" + text(other)
                + "'. Prefixes for a single client must not overlap.";
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /** Creates the new tracking, with the prefixes that the client does not have yet. */
    private static ClientTracking tracking(Options options, @Nullable ClientTracking now) {
        List<byte[]> prefixes = options.prefixes;
        boolean hasAll = now != null && now.prefixes().contains(new byte[0]);
        if (options.broadcast && prefixes.isEmpty() && !hasAll) {
            prefixes.add(new byte[0]);
        }
        return new ClientTracking(
                options.broadcast,
                options.optIn ? Choice.OPTIN : options.optOut ? Choice.OPTOUT : Choice.ALL,
                options.noLoop,
                options.redirect,
                prefixes);
    }

    private static void cache(Call call) {
        ClientTracking how = ClientTracking.of(call.client());
        if (how == null) {
            call.reply()
                    .error(
                            "ERR CLIENT CACHING can be called only when the client is in tracking mode with OPTIN or OPTOUT"
                                    + " mode enabled");
        } else if (call.is(2, "yes") && how.choice() != Choice.OPTIN) {
            call.reply().error("ERR CLIENT CACHING YES is only valid when tracking is enabled in OPTIN mode.");
        } else if (call.is(2, "no") && how.choice() != Choice.OPTOUT) {
            call.reply().error("ERR CLIENT CACHING NO is only valid when tracking is enabled in OPTOUT mode.");
        } else if (call.is(2, "yes") || call.is(2, "no")) {
            how.caching(true);
            call.reply().ok();
        } else {
            call.reply().error(Errors.SYNTAX);
        }
    }

    private static void info(Call call) {
        Client client = call.client();
        ClientTracking how = ClientTracking.of(client);
        Reply reply = call.reply();
        reply.map(3);
        reply.bulk("flags");
        List<String> flags = flags(how);
        reply.set(flags.size());
        flags.forEach(reply::bulk);
        reply.field("redirect", how == null ? -1 : how.redirect());
        reply.bulk("prefixes");
        reply.bulks(how == null ? List.of() : how.prefixes());
    }

    private static List<String> flags(@Nullable ClientTracking how) {
        if (how == null) {
            return List.of("off");
        }
        List<String> flags = new ArrayList<>(List.of("on"));
        if (how.broadcast()) {
            flags.add("bcast");
        }
        if (how.choice() != Choice.ALL) {
            flags.add(how.choice() == Choice.OPTIN ? "optin" : "optout");
        }
        if (how.isCaching()) {
            flags.add(how.choice() == Choice.OPTIN ? "caching-yes" : "caching-no");
        }
        if (how.noLoop()) {
            flags.add("noloop");
        }
        if (how.isRedirectBroken()) {
            flags.add("broken_redirect");
        }
        return flags;
    }
}
