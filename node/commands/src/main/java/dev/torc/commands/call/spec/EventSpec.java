package dev.torc.commands.call.spec;

/**
 * The key-space event that a command publishes for each key that it has changed: the {@code event} line of its spec.
 */
public sealed interface EventSpec {
    /**
     * The command stores a value. If nothing was left to store, the event is "del" instead.
     *
     * @param type the event's class in {@code notify-keyspace-events}, as a word: "generic", "list", "sorted_set"
     */
    record Stores(String type, String name) implements EventSpec {}

    /** The command removes elements. If none is left, "del" follows the event. */
    record Takes(String type, String name) implements EventSpec {}

    /** The command's handler publishes its events itself, if there are any. */
    record Own() implements EventSpec {}

    /** @param words "stores" or "takes" with a type and a name, or "own" */
    static EventSpec parse(String[] words) {
        return switch (words[0]) {
            case "stores" -> new Stores(words[1], words[2]);
            case "takes" -> new Takes(words[1], words[2]);
            case "own" -> new Own();
            default -> throw new IllegalStateException("event " + words[0] + " (expected: stores, takes or own)");
        };
    }
}
