package dev.torc.app.up;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The other machines' keyrings after one round of greetings. It does no I/O.
 *
 * @param heard by the machine's name
 * @param silent the peers that have not answered
 * @param isListed whether this machine is in the peer list, so that all machines outside it greet this one
 */
record PeerKeyrings(Map<String, Keyring> heard, List<String> silent, boolean isListed) {
    /** Returns the keyring with the values that this machine should use now. */
    Keyring advance(Keyring own) {
        boolean knowsAll = isListed
                && silent.isEmpty()
                && own.isLoaded()
                && heard.values().stream().allMatch(Keyring::isLoaded);
        return own.with(
                own.secrets().among(all(Keyring::secrets), knowsAll),
                own.passwords().among(all(Keyring::passwords), knowsAll));
    }

    private List<Rotation> all(Function<Keyring, Rotation> part) {
        return heard.values().stream().map(part).toList();
    }

    /** Returns why the old value must not be removed yet, or null if it may be, or if there is no rotation. */
    @Nullable String obstacle(Keyring own, Function<Keyring, Rotation> part) {
        Rotation rotation = part.apply(own);
        if (all(part).stream().anyMatch(rotation::lagsBehind)) {
            return "Add the new line on this machine too";
        }
        if (!rotation.isUnderWay()) {
            return null;
        }
        String target = rotation.target(all(part));
        String lacking = names(other -> !part.apply(other).accepted().contains(target));
        if (!lacking.isEmpty()) {
            return "Add the new line on " + lacking + " too";
        }
        if (!silent.isEmpty()) {
            return "Waiting for " + String.join(" and ", silent) + " to answer";
        }
        Predicate<Keyring> isBehind =
                each -> !each.isLoaded() || !part.apply(each).used().equals(target);
        String behind = isBehind.test(own) ? "this machine" : names(isBehind);
        return behind.isEmpty() ? null : "Waiting for " + behind + " to switch";
    }

    String names(Predicate<Keyring> condition) {
        return heard.entrySet().stream()
                .filter(entry -> condition.test(entry.getValue()))
                .map(Map.Entry::getKey)
                .sorted()
                .collect(Collectors.joining(" and "));
    }
}
