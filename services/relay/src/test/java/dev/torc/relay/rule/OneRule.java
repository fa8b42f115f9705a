package dev.torc.relay.rule;

import dev.torc.peers.RespReply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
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

    /** A step makes one of so many choices. The first {@link #CHANGES} change rows. */
    private static final int CHOICES = 200;

    private static final int CHANGES = 46;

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

    /** Failed patterns are sent again, as their error says. Until then they may end their older keys at any time. */
    private final List<Runnable> repetitions = new ArrayList<>();

    private final Deque<Line> story = new ArrayDeque<>();
    private long versions;
    private boolean mayMiss;
    private boolean mayMissLoaded;
    private long afterOwn;
    private long afterOthers;
    private long promised;

    /** @param numbers how many keys there are of each form, in each mode */
    public OneRule(Regions regions, RandomGenerator random, int numbers) {
        this.regions = regions;
        this.random = random;
        for (Form form : Form.values()) {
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

    /** From now on regions may miss events. That costs the values which are not replicated, and no others. */
    public void eventsMayGo() {
        mayMissLoaded = true;
        items.stream().filter(item -> !item.isReplicated()).forEach(item -> item.promise = null);
    }

    /** A region's data becomes a copy. It may refuse the tagged values that are still on their way to it. */
    public void becomesCopy(String region) {
        eventsMayGo();
        items.stream()
                .filter(item -> item.form.isTagged() && !hasHeardAll(region, item))
                .forEach(item -> item.promise = null);
    }

    /** The faults are over, and each region has heard all that the others did meanwhile. */
    public void valuesStay() {
        mayMiss = false;
        mayMissLoaded = false;
        note("all is calm");
        List<Runnable> due = List.copyOf(repetitions);
        repetitions.clear();
        due.forEach(Runnable::run);
    }

    /** A region may have lost what its clients did since a time. */
    public void mayHaveLost(String region, long sinceMs) {
        forgive(touch -> touch.region().equals(region) && touch.endMs() >= sinceMs);
    }

    /** A replica has taken over. It may lack what was done since a time, unless the replies have waited for it. */
    public void failedOver(String region, long sinceMs) {
        forgive(touch -> touch.region().equals(region) && touch.endMs() >= sinceMs && !touch.isConfirmed());
    }

    private void forgive(Predicate<Item.Touch> mayBeLost) {
        valuesMayGo();
        items.forEach(item -> item.touches.replaceAll(touch -> mayBeLost.test(touch) ? touch.lost() : touch));
    }

    public Checks checks() {
        return new Checks(afterOwn, afterOthers, promised);
    }

    // ---- steps

    public void step() {
        step(any(regions.names()), random.nextInt(CHOICES));
    }

    /** Changes some rows, and tells a region. */
    public void change(String region) {
        step(region, random.nextInt(CHANGES));
    }

    /** Invalidates a tag or a pattern in a region. */
    public void invalidate(String region) {
        step(region, CHANGES - 1 - random.nextInt(3));
    }

    /** Invalidates a pattern in a region, and loads its keys again. */
    public void matchAndFill(String region) {
        step(region, CHANGES - 1);
        fill(region);
    }

    /** Reads every key in a region, and loads the missing ones. */
    public void fill(String region) {
        items.replaceAll(Item::orNext);
        items.stream().filter(item -> !read(region, item, false)).forEach(item -> store(region, item, false));
    }

    private void step(String region, int choice) {
        items.replaceAll(Item::orNext);
        Item item = any(items);
        if (choice < 12) {
            change(region, item, anyOf(Ways.DELETES, item.form.deletes), Confirmed.DELETES, List.of(item));
        } else if (choice < 18) {
            change(region, item, anyOf(Ways.ENDINGS, item.form.endings), Confirmed.WRITES, List.of(item));
        } else if (choice < 40) {
            item.version = ++versions;
            store(region, item, true);
        } else if (choice < 45) {
            change(region, item, "INVALIDATE TAG T", Confirmed.INVALIDATIONS, those(item, true));
        } else if (choice < CHANGES) {
            change(region, item, "INVALIDATE MATCH " + item.pattern, Confirmed.INVALIDATIONS, those(item, false));
        } else if (choice < CHANGES + 1) {
            run(region, item, "SELECT 5;SET K V;FLUSHDB;SELECT 0", 0, "");
        } else if (choice < CHANGES + 3 && item.form.isTagged()) {
            tagFurther(region, item);
        } else if (choice < 58 && !loads.isEmpty()) {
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

    private void change(String region, Item named, String way, Confirmed kind, List<Item> changed) {
        long version = ++versions;
        boolean isAcknowledged = isDone(run(region, named, way, version, ""));
        for (Item item : changed) {
            item.version = version;
            touch(region, item, isAcknowledged ? version : 0, false, kind);
        }
        if (!isAcknowledged && changed.size() > 1) {
            valuesMayGo(); // it may still reach a shard
            if (way.startsWith("INVALIDATE MATCH")) {
                repetitions.add(() -> change(region, named, way, kind, those(named, false)));
            }
        }
        regions.pause();
    }

    /** Gives a value a tag that was invalidated just now. The value may end, but no older one may stay. */
    private void tagFurther(String region, Item item) {
        if (!isDone(run(region, item, "INVALIDATE TAG S;TAG K S", 0, ""))) {
            valuesMayGo(); // it may still reach a shard
        }
        touch(region, item, 0, false, Confirmed.WRITES);
        regions.pause();
    }

    private void touch(String region, Item item, long floor, boolean isAddition, Confirmed kind) {
        boolean isConfirmed = kind.compareTo(regions.confirmed(region)) <= 0;
        item.touches.add(new Item.Touch(region, floor, isAddition, isConfirmed, regions.nowMs()));
        item.promise = null;
    }

    private void store(String region, Item item, boolean isChange) {
        boolean hasHeardAll = hasHeardAll(region, item);
        boolean isCalm = hasHeardAll && !mayMiss;
        String way = isChange ? anyOf(item.form.stores, item.form.additions) : any(item.form.stores);
        boolean isAddition = item.form.additions.contains(way);
        item.willStore();
        if (isAddition && !hasHeardAll && item.isReplicated() && item.form == Form.LIST) {
            item.blindPushes.add(item.version);
        }
        boolean isDone = isDone(run(region, item, way, item.version, ""));
        // What a region adds to a replicated value is lost if another one has replaced that value meanwhile.
        boolean counts = isDone && isChange && (isCalm || !isAddition || !item.isReplicated());
        touch(region, item, counts ? item.version : 0, isAddition, Confirmed.WRITES);
        if (isDone && isCalm && (item.isReplicated() || !mayMissLoaded)) {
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
        if (!item.form.takesLeases() || random.nextBoolean()) {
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
            touch(load.region, item, 0, false, Confirmed.WRITES);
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
        commands.addAll(Ways.commands(any(item.form.reads), item, 0, ""));
        List<RespReply> replies = regions.call(region, item.key, atReplica, commands);
        RespReply value = replies.getLast();
        if (value.isError()) {
            return true;
        }
        List<Long> shown = item.form.versions(value, item);
        String reader = region + (atReplica ? "'s replica" : "");
        tell(item.key, reader + " reads " + shown);
        if (shown.contains(-1L)) {
            throw broken(item, reader + " has counted an increment twice: " + value);
        }
        for (int i = 0; i < asked.size(); i++) {
            if (!replies.get(i).isError()) {
                afterOthers++;
                check(item, shown, asked.get(i), reader);
            }
        }
        item.touches.reversed().stream()
                .filter(touch -> touch.region().equals(region) && touch.floor() > 0)
                .filter(touch -> !atReplica || touch.isConfirmed() && regions.doReplicasKeepUp())
                .limit(ASKED)
                .forEach(touch -> {
                    afterOwn++;
                    check(item, shown, touch, reader);
                });
        if (promise != null
                && (promise.region().equals(region)
                        || mayHaveCome && !replies.get(asked.size()).isError())) {
            promised++;
            if (shown.isEmpty() || shown.getLast() != promise.version()) {
                throw broken(item, reader + " has lost " + promise);
            }
        }
        return !shown.isEmpty();
    }

    private void check(Item item, List<Long> shown, Item.Touch change, String reader) {
        boolean isRewritten = !change.region().equals(Regions.HOME)
                && shown.stream().anyMatch(version -> version > change.floor() && item.blindPushes.contains(version));
        if (!shown.isEmpty()
                && !isRewritten
                && (change.isAddition() ? shown.getLast() : shown.getFirst()) < change.floor()) {
            throw broken(item, reader + " serves " + shown + " after " + change);
        }
    }

    private List<RespReply> run(String region, Item item, String way, long version, String token) {
        List<RespReply> replies = regions.call(region, item.key, false, Ways.commands(way, item, version, token));
        String about = way.equals("INVALIDATE TAG T") ? item.tag : way.contains("MATCH") ? item.pattern : item.key;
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

    /** Returns a way from either list, which are equally likely unless the second is empty. */
    private String anyOf(List<String> ways, List<String> others) {
        return any(others.isEmpty() || random.nextBoolean() ? ways : others);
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
