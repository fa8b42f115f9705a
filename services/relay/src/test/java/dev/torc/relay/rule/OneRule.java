package dev.torc.relay.rule;

import dev.torc.peers.RespReply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * A client that changes rows of an imagined database, tells the caches in all ways, loads missing values, and checks
 * each value that it reads:
 *
 * <ul>
 *   <li>No value is older than a change that was acknowledged in its region, or for whose time REGION FRESH vouches.
 *   <li>A value that is written after all changes have arrived stays, until the next change or a fault that may lose
 *       it.
 * </ul>
 *
 * Whoever runs it makes the faults between its steps, and says what they may lose.
 */
public final class OneRule {
    /** A read asks for this many changes of each other region, the newest first. */
    private static final int ASKED = 3;

    private static final int STORY_LINES = 20_000;

    /**
     * How often a read could have broken the rule.
     *
     * @param afterOwn a change in the same region had made older values old
     * @param afterOthers a change in another region had
     * @param promised the value had to be there
     */
    public record Checks(long afterOwn, long afterOthers, long promised) {}

    /** A load that has read the database, and has yet to store its value. */
    private record Load(String region, Item item, long version, String token) {}

    private record Line(long timeMs, String about, String text) {}

    private final Regions regions;
    private final RandomGenerator random;
    private final List<Item> items = new ArrayList<>();
    private final List<Load> loads = new ArrayList<>();
    private final Deque<Line> story = new ArrayDeque<>();
    private long versions;
    private boolean mayMiss;
    private long afterOwn;
    private long afterOthers;
    private long promised;

    /** @param numbers how many keys there are of each form, in each mode */
    public OneRule(Regions regions, RandomGenerator random, int numbers) {
        this.regions = regions;
        this.random = random;
        for (Item.Form form : Item.Form.values()) {
            for (int number = 0; number < numbers; number++) {
                items.add(new Item(false, form, number));
                items.add(new Item(true, form, number));
            }
        }
    }

    // ---- what the runner says

    public void note(String fault) {
        tell("", fault);
    }

    /** From now on a fault may lose values, or repeat invalidations. */
    public void valuesMayGo() {
        mayMiss = true;
        items.forEach(item -> item.promise = null);
    }

    /** The faults are over, and each region has heard all that the others did meanwhile. */
    public void valuesStay() {
        mayMiss = false;
        note("all is calm");
    }

    /** A region may have lost what its clients did since a time. */
    public void mayHaveLost(String region, long sinceMs) {
        valuesMayGo();
        for (Item item : items) {
            item.touches.replaceAll(touch -> touch.region().equals(region) && touch.endMs() >= sinceMs
                    ? new Item.Touch(region, 0, touch.endMs())
                    : touch);
        }
    }

    public Checks checks() {
        return new Checks(afterOwn, afterOthers, promised);
    }

    // ---- steps

    public void step() {
        String region = any(regions.names());
        Item item = any(items);
        int choice = random.nextInt(200);
        if (choice < 16) {
            change(region, item, any(any(Ways.toDelete(item.form))), List.of(item));
        } else if (choice < 32) {
            item.version = ++versions;
            store(region, item, true);
        } else if (choice < 38) {
            change(region, item, "INVALIDATE TAG T", those(item, true));
        } else if (choice < 39) {
            change(region, item, "INVALIDATE MATCH " + item.pattern, those(item, false));
        } else if (choice < 40) {
            run(region, item, "SELECT 5;SET K V;FLUSHDB;SELECT 0", 0, "");
        } else if (choice < 52 && !loads.isEmpty()) {
            endLoad(loads.remove(random.nextInt(loads.size())));
        } else if (!read(region, item, choice % 5 == 0) && choice % 5 != 0) {
            load(region, item);
        }
    }

    /** Reads every key in every region. */
    public void readAll() {
        for (String region : regions.names()) {
            items.forEach(item -> read(region, item, false));
        }
    }

    private List<Item> those(Item item, boolean byTag) {
        return items.stream()
                .filter(other -> byTag
                        ? other.form.isTagged() && other.tag.equals(item.tag)
                        : other.pattern.equals(item.pattern))
                .toList();
    }

    private void change(String region, Item named, String way, List<Item> changed) {
        long version = ++versions;
        boolean isAcknowledged = isDone(run(region, named, way, version, ""));
        if (way.startsWith("INVALIDATE MATCH") && regions.mayWalkAgain(region)) {
            valuesMayGo();
        }
        for (Item item : changed) {
            item.version = version;
            touch(region, item, isAcknowledged ? version : 0);
        }
        if (!isAcknowledged && changed.size() > 1) {
            valuesMayGo(); // it may still reach a shard
        }
        regions.pause();
    }

    private void touch(String region, Item item, long floor) {
        item.touches.add(new Item.Touch(region, floor, regions.nowMs()));
        item.promise = null;
    }

    private void store(String region, Item item, boolean isChange) {
        boolean hasHeardAll = hasHeardAll(region, item);
        boolean isDone = isDone(run(region, item, any(Ways.toStore(item.form)), item.version, ""));
        touch(region, item, isDone && isChange ? item.version : 0);
        if (isDone && hasHeardAll && !mayMiss) {
            item.promise = new Item.Promise(region, item.version, regions.nowMs());
        }
        regions.pause();
    }

    /**
     * Whether nothing is on its way to a region that could end a new value of the key. The key's slot may move to any
     * shard, and gets the events again that this one lacks.
     */
    private boolean hasHeardAll(String region, Item item) {
        List<List<String>> questions = new ArrayList<>();
        for (String other : regions.names()) {
            item.touches.reversed().stream()
                    .filter(touch -> touch.region().equals(other) && !other.equals(region))
                    .findFirst()
                    .ifPresent(touch -> questions.add(vouchFor(other, touch.endMs())));
        }
        return isDone(regions.callPrimaries(region, questions));
    }

    /** Returns a question that is answered with OK only if the node has heard a region beyond a time. */
    private List<String> vouchFor(String region, long timeMs) {
        return List.of("REGION", "FRESH", Long.toString(regions.nowMs() - timeMs - 1), region);
    }

    private void load(String region, Item item) {
        if (item.form.isHash() || random.nextBoolean()) {
            store(region, item, false);
            return;
        }
        RespReply reply = run(region, item, "FETCH K WAIT 0", 0, "").getFirst();
        if (reply.isAggregate() && reply.items().get(1).isText()) {
            loads.add(new Load(region, item, item.version, reply.items().get(1).text()));
        }
        regions.pause();
    }

    private void endLoad(Load load) {
        Item item = load.item;
        RespReply reply = run(load.region, item, Ways.toEndLoad(item.form), load.version, load.token)
                .getFirst();
        if (item.isReplicated() && reply.kind() != RespReply.NULL_BULK) {
            touch(load.region, item, 0);
        }
        regions.pause();
    }

    /** Reads a key and checks the reply. Returns false if the key is missing. */
    private boolean read(String region, Item item, boolean atReplica) {
        List<Item.Touch> asked = new ArrayList<>();
        for (String other : regions.names()) {
            item.touches.reversed().stream()
                    .filter(touch -> touch.region().equals(other) && !other.equals(region) && touch.floor() > 0)
                    .limit(ASKED)
                    .forEach(asked::add);
        }
        Item.Promise promise = atReplica ? null : item.promise;
        List<List<String>> commands = new ArrayList<>();
        asked.forEach(touch -> commands.add(vouchFor(touch.region(), touch.endMs())));
        boolean mayHaveCome =
                promise != null && item.isReplicated() && !promise.region().equals(region);
        commands.add(promise != null && mayHaveCome ? vouchFor(promise.region(), promise.endMs()) : List.of("PING"));
        commands.addAll(Ways.commands(Ways.toRead(item.form), item, 0, ""));
        List<RespReply> replies = regions.call(region, item.key, atReplica, commands);
        RespReply value = replies.getLast();
        if (value.isError()) {
            return true;
        }
        long version = value.isText() ? Ways.version(value.text()) : -1;
        String reader = region + (atReplica ? "'s replica" : "");
        tell(item.key, reader + " reads " + (version < 0 ? "nothing" : "version " + version));
        for (int i = 0; i < asked.size(); i++) {
            if (!replies.get(i).isError()) {
                afterOthers++;
                check(item, version, asked.get(i), reader);
            }
        }
        item.touches.reversed().stream()
                .filter(touch -> !atReplica && touch.region().equals(region) && touch.floor() > 0)
                .findFirst()
                .ifPresent(touch -> {
                    afterOwn++;
                    check(item, version, touch, reader);
                });
        if (promise != null
                && (promise.region().equals(region)
                        || mayHaveCome && !replies.get(asked.size()).isError())) {
            promised++;
            if (version != promise.version()) {
                throw broken(item, reader + " has lost " + promise);
            }
        }
        return version >= 0;
    }

    private void check(Item item, long version, Item.Touch change, String reader) {
        if (version >= 0 && version < change.floor()) {
            throw broken(item, reader + " serves version " + version + " after " + change);
        }
    }

    private List<RespReply> run(String region, Item item, String way, long version, String token) {
        List<RespReply> replies = regions.call(region, item.key, false, Ways.commands(way, item, version, token));
        String about = way.startsWith("INVALIDATE TAG") ? item.tag : way.contains("MATCH") ? item.pattern : item.key;
        String reply = replies.getLast().toString();
        tell(
                about,
                region + " " + way + ", version " + version + " -> "
                        + reply.substring(0, Math.min(reply.length(), 70)));
        return replies;
    }

    private static boolean isDone(List<RespReply> replies) {
        return replies.stream().noneMatch(reply -> reply.isError() || !isDone(reply.items()));
    }

    private <T> T any(List<T> some) {
        return some.get(random.nextInt(some.size()));
    }

    private void tell(String about, String text) {
        if (story.size() == STORY_LINES) {
            story.removeFirst();
        }
        story.add(new Line(regions.nowMs(), about, text));
    }

    /** Returns an error that tells all faults so far. */
    public AssertionError stuck(String what) {
        return new AssertionError(what + ". " + lastSteps(List.of("")));
    }

    private AssertionError broken(Item item, String what) {
        List<String> concerning = List.of("", item.key, item.pattern, item.form.isTagged() ? item.tag : "");
        return new AssertionError(item.key + " (" + item.form + "): " + what + ". " + lastSteps(concerning));
    }

    private String lastSteps(List<String> concerning) {
        List<String> lines = story.stream()
                .filter(line -> concerning.contains(line.about))
                .map(line -> line.timeMs + " " + line.text)
                .toList();
        return "The last steps:\n" + String.join("\n", lines.subList(Math.max(0, lines.size() - 40), lines.size()));
    }
}
