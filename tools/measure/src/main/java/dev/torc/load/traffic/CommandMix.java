package dev.torc.load.traffic;

import dev.torc.load.wire.Protocol;
import dev.torc.protocol.text.QuotedWords;
import dev.torc.terminal.Quantity;
import dev.torc.terminal.UsageException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/** A set of requests with weights that say how often each is sent. */
public final class CommandMix {
    /** Names that {@link #parse} knows, for a help text. {@code N} stands for a number of keys. */
    public static final String KNOWN_NAMES = RequestCatalog.NAMES;

    private static final int MAX_WEIGHT = 1_000_000;

    /** Most requests in a mix. An index must fit in a byte. */
    private static final int MAX_REQUESTS = 100;

    private record Request(String name, int weight, RequestTemplate template) {}

    private final List<Request> requests;
    private final int[] weights;
    private final int totalWeight;

    private CommandMix(List<Request> requests) {
        this.requests = List.copyOf(requests);
        weights = requests.stream().mapToInt(Request::weight).toArray();
        totalWeight = Arrays.stream(weights).sum();
    }

    /** The keys, values and protocol that requests are made from. */
    public record Ingredients(Protocol protocol, KeySpace keys, ValueSizes sizes, int ttlSeconds) {}

    /**
     * Reads a list such as {@code get:80,set:20} and command templates such as {@code "HGET user:__key__ name"}, each
     * of which may begin with its weight: {@code "20 HGET …"}. Without a weight it is 1.
     *
     * @param named may be empty if there are templates
     * @throws UsageException with the text and the rule it breaks
     */
    public static CommandMix parse(String named, List<String> commands, Ingredients ingredients) {
        List<Request> requests = new ArrayList<>();
        for (String item : named.isEmpty() ? new String[0] : named.split(",", -1)) {
            String[] parts = item.strip().toLowerCase(Locale.ROOT).split(":", -1);
            if (parts.length > 2) {
                throw new UsageException("mix '" + named + "': '" + item + "' (expected: NAME[:WEIGHT])");
            }
            int weight = parts.length == 1 ? 1 : weight(named, parts[1]);
            String wire =
                    RequestCatalog.named(parts[0], ingredients.protocol, ingredients.keys, ingredients.ttlSeconds);
            requests.add(new Request(parts[0], weight, compile(wire, ingredients)));
        }
        for (String command : commands) {
            requests.add(command(command, ingredients, requests));
        }
        if (requests.isEmpty() || requests.size() > MAX_REQUESTS) {
            throw new UsageException("mix of " + requests.size() + " requests (expected: 1 to " + MAX_REQUESTS + ")");
        }
        return new CommandMix(requests);
    }

    private static Request command(String command, Ingredients ingredients, List<Request> earlier) {
        if (ingredients.protocol == Protocol.MEMCACHED) {
            throw new UsageException("command '" + command + "' (expected: a request of --mix with memcached)");
        }
        // From here on, each character of the line is one byte, as QuotedWords expects.
        String line = new String(command.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        List<String> words = QuotedWords.split(line);
        if (words == null) {
            throw new UsageException(
                    "command '" + command + "' (expected: a closing quote for each opening one, and a blank after it)");
        }
        boolean weighted = !words.isEmpty() && words.get(0).matches("[0-9]+");
        int weight = weighted ? weight(command, words.removeFirst()) : 1;
        if (words.isEmpty()) {
            throw new UsageException("command '" + command + "' (expected: [WEIGHT] COMMAND [ARGUMENT…])");
        }
        String name = words.getFirst().toLowerCase(Locale.ROOT);
        long same = earlier.stream()
                .filter(known -> known.name.equals(name) || known.name.startsWith(name + "#"))
                .count();
        String wire = RequestCatalog.resp(words, ingredients.keys, ingredients.ttlSeconds);
        return new Request(same == 0 ? name : name + "#" + (same + 1), weight, compile(wire, ingredients));
    }

    private static RequestTemplate compile(String wire, Ingredients ingredients) {
        return RequestTemplate.compile(wire, ingredients.keys, ingredients.sizes);
    }

    private static int weight(String text, String part) {
        int weight = Quantity.positive(part, MAX_WEIGHT);
        if (weight == 0) {
            throw new UsageException(
                    "'" + text + "': weight '" + part + "' (expected: a whole number from 1 to " + MAX_WEIGHT + ")");
        }
        return weight;
    }

    /** Returns a name for each request, in the order of {@link #template}'s indexes. */
    public List<String> names() {
        return requests.stream().map(Request::name).toList();
    }

    public RequestTemplate template(int index) {
        return requests.get(index).template;
    }

    /** Returns the index of the request to send next. */
    public int choose(SplittableRandom random) {
        if (weights.length == 1) {
            return 0;
        }
        int left = random.nextInt(totalWeight);
        int index = 0;
        while (left >= weights[index]) {
            left -= weights[index++];
        }
        return index;
    }

    /** Returns an upper bound for the size of a request in bytes. */
    public int maxBytes() {
        return requests.stream()
                .mapToInt(request -> request.template.maxBytes())
                .max()
                .orElse(0);
    }
}
