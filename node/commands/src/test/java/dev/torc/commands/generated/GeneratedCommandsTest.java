package dev.torc.commands.generated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Pause;
import dev.torc.commands.call.spec.CommandFlag;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.KeyFlag;
import dev.torc.commands.call.spec.Trait;
import dev.torc.commands.generated.Sample.Role;
import dev.torc.memory.CheckedMode;
import dev.torc.peers.Effort;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Plays every command in the checked mode: for a user with narrow rights and in a cluster, each alone, in MULTI and in
 * scripts. Beside the mode's assertions, the test sees for itself that guarded keys are neither shown nor changed.
 *
 * <p>Also plays every command between two writes of a transaction, and in a script, beside a {@link LockContender}.
 *
 * <p>{@code -Dtorc.samples} says how many forms a command gets in each of these ways.
 */
@Large
class GeneratedCommandsTest {
    static final long SEED = Long.getLong("torc.seed", 1);
    static final CommandRegistry REGISTRY = CommandFixture.ALL_COMMANDS;

    private static final int SAMPLES = Integer.getInteger("torc.samples", Effort.of(3, 40));

    /** The quick run plays a few of the samples. */
    private static final Forms FIRST = new Forms(SEED, Math.min(SAMPLES, 2));

    /** The other samples have a seed of their own, so that they do not repeat the first. */
    private static final Forms MORE = new Forms(~SEED, SAMPLES - FIRST.samples);

    /** Most forms that are tried until a command has succeeded with each of its keywords. */
    private static final int SEARCHED_MAX = 20_000;

    /** As in Redis, the right to read a key is enough for these commands, although they leave traces in it. */
    private static final Set<String> LEAVE_TRACES = Set.of("xreadgroup", "pfcount", "pfdebug");

    /** These commands exist only to say why Torc cannot do what they ask. */
    private static final Set<String> REFUSED = Set.of("bf.scandump", "bf.loadchunk");

    private record Forms(long seed, int samples) {}

    /** What keeps the client from some keys. */
    private enum Guard {
        RIGHTS,
        SLOTS,
        SLOTS_OF_A_SHARD
    }

    /** How the command gets to the server. */
    private enum Way {
        ALONE,
        MULTI,
        SCRIPT_WITH_KEYS,
        SCRIPT_WITHOUT_KEYS
    }

    static Stream<CommandSpec> commands() {
        return REGISTRY.table().all().stream()
                .flatMap(spec -> Stream.concat(Stream.of(spec), spec.subcommands().stream()))
                .filter(spec -> REGISTRY.handler(spec) != null);
    }

    /** The commands on keys that a server runs without a cluster or regions. */
    static Stream<CommandSpec> commandsOnKeys() {
        return commands().filter(spec -> isOnKeys(spec) && !REFUSED.contains(spec.fullName()));
    }

    private static boolean isOnKeys(CommandSpec spec) {
        return hasKeys(spec)
                && !spec.group().equals("region")
                && !spec.fullName().equals("torc|spread");
    }

    private static boolean hasKeys(CommandSpec spec) {
        return spec.keySpecs().stream().anyMatch(key -> !key.has(KeyFlag.NOT_KEY));
    }

    @BeforeAll
    static void runsInTheCheckedMode() {
        assertThat(CheckedMode.ON).as("TORC_CHECKED=true is set").isTrue();
    }

    /** Shows that the generated forms get past the handlers' parsers, so that the other test looks at something. */
    @ParameterizedTest
    @MethodSource("commandsOnKeys")
    void aCommandSucceedsWithEachOfItsOptions(CommandSpec spec) {
        playUntilEachOptionSucceeds(spec, FIRST);
    }

    @Nightly
    @ParameterizedTest
    @MethodSource("commandsOnKeys")
    void aCommandSucceedsInMoreForms(CommandSpec spec) {
        playUntilEachOptionSucceeds(spec, MORE);
    }

    private static void playUntilEachOptionSucceeds(CommandSpec spec, Forms of) {
        Random random = new Random(of.seed);
        try (Stage stage = new Stage(REGISTRY, spec, random)) {
            stage.commands.run("config", "set", "notify-keyspace-events", "KEA");
            stage.commands.run(
                    "config", "set", "maxmemory-policy", spec.name().equals("freq") ? "allkeys-lfu" : "noeviction");
            Samples samples = new Samples(spec, random, stage.values());
            Set<String> open = new TreeSet<>(Samples.tokensOf(spec));
            open.add(spec.fullName());
            for (int i = 0; i < of.samples || !open.isEmpty() && i < SEARCHED_MAX; i++) {
                Sample sample = samples.next();
                stage.reset(stage.names(sample), _ -> true);
                Client client = stage.commands.newClient();
                if (spec.group().equals("json")) {
                    stage.commands.run(client, "hello", "3"); // for the option FORMAT
                }
                String reply = send(stage.commands, client, Way.ALONE, sample);
                stage.commands.disconnect(client);
                if (!reply.startsWith("-") && !sample.isSpoilt()) {
                    open.remove(spec.fullName());
                    sample.texts(Role.TOKEN).forEach(open::remove);
                }
            }
            assertThat(open)
                    .as("what never succeeded with seed %d; Stage.values has values of a special syntax", SEED)
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("commandsOnKeys")
    void aCommandStaysWithinRightsSlotsAndLocks(CommandSpec spec) {
        playAgainstGuards(spec, FIRST);
    }

    /** Also plays the commands that the short form leaves out. */
    @ParameterizedTest
    @MethodSource("commands")
    void aCommandStaysWithinItsGuardsInMoreForms(CommandSpec spec) {
        playAgainstGuards(spec, isOnKeys(spec) ? MORE : new Forms(SEED, SAMPLES));
    }

    private static void playAgainstGuards(CommandSpec spec, Forms of) {
        Random random = new Random(of.seed);
        for (Guard guard : Guard.values()) {
            try (Stage stage = new Stage(REGISTRY, spec, random)) {
                Samples samples = new Samples(spec, random, stage.values());
                if (guard != Guard.RIGHTS) {
                    stage.commands.run(
                            "config", "set", "cluster-multi-slot-commands", guard == Guard.SLOTS ? "no" : "yes");
                    stage.joinCluster();
                }
                int forms = hasKeys(spec)
                        ? of.samples * (1 + Samples.tokensOf(spec).size() / 2)
                        : Math.ceilDiv(of.samples, 8);
                for (int i = 0; i < forms * Way.values().length; i++) {
                    Way way = Way.values()[i % Way.values().length];
                    Sample sample = samples.next();
                    try {
                        play(stage, spec, guard, way, sample);
                    } catch (AssertionError | RuntimeException e) {
                        throw new AssertionError("%s (%s, %s, seed %d)".formatted(sample, guard, way, SEED), e);
                    }
                }
            }
        }
    }

    static Stream<CommandSpec> queuedCommands() {
        return commands()
                .filter(spec -> !spec.has(Trait.NOT_QUEUED) && !spec.has(CommandFlag.NO_MULTI))
                .filter(spec -> !spec.fullName().equals("debug")); // its forms are chosen
    }

    @ParameterizedTest
    @MethodSource("queuedCommands")
    void aCommandKeepsItsTransactionAtomic(CommandSpec spec) {
        playBesideRival(spec, FIRST);
    }

    @Nightly
    @ParameterizedTest
    @MethodSource("queuedCommands")
    void aCommandKeepsItsTransactionAtomicInMoreForms(CommandSpec spec) {
        assumeTrue(MORE.samples > 0, "the short form has played all samples");
        playBesideRival(spec, MORE);
    }

    private static void playBesideRival(CommandSpec spec, Forms of) {
        Random random = new Random(of.seed);
        int executed = 0;
        for (boolean inCluster : List.of(false, true)) {
            try (Stage stage = new Stage(REGISTRY, spec, random)) {
                Samples samples = new Samples(spec, random, stage.values());
                if (inCluster) {
                    stage.commands.run("config", "set", "cluster-multi-slot-commands", "yes");
                    stage.joinCluster();
                }
                try (LockContender contender = new LockContender(stage.commands)) {
                    int forms = hasKeys(spec) ? Math.ceilDiv(of.samples, 4) : of.samples;
                    for (int i = 0; i < forms; i++) {
                        Sample sample = samples.next();
                        stage.reset(stage.names(sample), _ -> true);
                        executed += playBetweenWrites(stage.commands, contender, spec, sample.texts()) ? 1 : 0;
                        playInScript(stage.commands, contender, sample);
                    }
                }
            }
        }
        assertThat(executed).as("transactions that ran with seed %d", SEED).isPositive();
    }

    /** Plays forms that the generator does not find: DEBUG's spec has no arguments, and others need some state. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "debug reload",
                "debug RELOAD nosave",
                "debug loadaof",
                "debug digest",
                "debug digest-value a b c",
                "debug object a",
                "debug sdslen b",
                "debug populate 50",
                "debug htstats 0",
                "debug sleep 0",
                "client unblock BLOCKED",
                "client kill id BLOCKED",
                "cluster slot-stats slotsrange 0 16383",
                "info everything",
                "torc bigkeys"
            })
    void aChosenFormKeepsItsTransactionAtomic(String form) {
        CommandSpec spec = REGISTRY.table().lookupFullName(form.split(" ")[0]);
        try (Stage stage = new Stage(REGISTRY, spec, new Random(SEED));
                LockContender contender = new LockContender(stage.commands)) {
            CommandFixture commands = stage.commands;
            commands.server().settings().load("enable-debug-command yes", _ -> "", _ -> false);
            commands.run("set", "big", "x".repeat(1 << 20));
            Client blocked = commands.newClient();
            commands.run(blocked, "blpop", "list", "0");
            if (form.startsWith("cluster")) {
                stage.joinCluster();
            }
            List<String> words =
                    List.of(form.replace("BLOCKED", Long.toString(blocked.id())).split(" "));
            assertThat(playBetweenWrites(commands, contender, spec, words)).isTrue();
            commands.disconnect(blocked);
        }
    }

    /** Returns whether the transaction ran. */
    private static boolean playBetweenWrites(
            CommandFixture commands, LockContender contender, CommandSpec spec, List<String> words) {
        Client client = commands.newClient();
        commands.run(client, "multi");
        commands.run(client, "incrby", "{a}first", "7001");
        commands.run(client, words.toArray(String[]::new));
        commands.run(client, "incrby", "{a}last", "7002");
        String reply = contender.during(() -> commands.run(client, "exec"));

        String form = "%s with seed %d".formatted(words, SEED);
        assertThat(contender.faults()).as(form).isEmpty();
        assertThat(client.postponed()).as("%s postpones EXEC halfway", form).isFalse();
        boolean ran = !reply.startsWith("-");
        if (ran && !spec.fullName().equals("client|reply")) { // as in Redis, it leaves gaps in the array
            assertThat(reply).as(form).matches("(?s)\\*3\r\n:7001\r\n.+:7002\r\n");
        }
        assertThat(reply).as(form).doesNotContain("internal error");
        commands.server().pause().end(Pause.Reason.COMMAND);
        commands.disconnect(client);
        return ran;
    }

    private static void playInScript(CommandFixture commands, LockContender contender, Sample sample) {
        Client client = commands.newClient();
        contender.during(() -> send(commands, client, Way.SCRIPT_WITH_KEYS, sample));
        assertThat(contender.faults())
                .as("%s in a script with seed %d", sample, SEED)
                .isEmpty();
        commands.disconnect(client);
    }

    private static void play(Stage stage, CommandSpec spec, Guard guard, Way way, Sample sample) {
        CommandFixture commands = stage.commands;
        Predicate<String> isReadable = guard == Guard.RIGHTS ? stage::userMayRead : stage::isNear;
        Predicate<String> isOpen = guard != Guard.RIGHTS
                ? stage::isNear
                : key -> stage.userMayWrite(key) || stage.userMayRead(key) && LEAVE_TRACES.contains(spec.name());
        List<String> names = stage.names(sample);
        stage.reset(names, isReadable);
        List<String> guarded = names.stream().filter(isOpen.negate()).toList();
        Map<String, String> before = stage.contents(guarded);

        Client client = commands.newClient();
        if (guard == Guard.RIGHTS) {
            client.user(Stage.USER);
        }
        stage.divide(true);
        String reply = send(commands, client, way, sample);
        stage.divide(false);

        assertThat(reply).doesNotContain(Stage.SECRET);
        if (hasKeys(spec)) {
            assertThat(stage.contents(guarded)).isEqualTo(before);
            assertThat(guard == Guard.RIGHTS && stage.hasKeysInOtherDatabase()).isFalse();
        }
        if (client.blocked() != null && guard == Guard.RIGHTS) {
            stage.takeKeysAway();
            names.forEach(stage::fill);
            assertThat(commands.heard(client)).doesNotContain(Stage.SECRET);
            stage.grantKeys();
        } else if (client.blocked() != null) {
            names.forEach(stage::fill);
            assertThat(commands.heard(client)).doesNotContain("internal error");
        }
        commands.disconnect(client);
    }

    private static String send(CommandFixture commands, Client client, Way way, Sample sample) {
        String[] words = sample.texts().toArray(String[]::new);
        String reply = switch (way) {
            case ALONE -> commands.run(client, words);
            case MULTI -> commands.run(client, "multi") + commands.run(client, words) + commands.run(client, "exec");
            case SCRIPT_WITH_KEYS -> commands.run(client, script(sample, word -> word.role() == Role.KEY));
            case SCRIPT_WITHOUT_KEYS -> commands.run(client, script(sample, _ -> false));
        };
        assertThat(reply).as("the reply to %s", sample).doesNotContain("internal error");
        return reply;
    }

    /** Returns an EVAL whose script calls the command, with some words in KEYS and the others in ARGV. */
    private static String[] script(Sample sample, Predicate<Sample.Word> isDeclared) {
        List<String> keys = new ArrayList<>();
        List<String> values = new ArrayList<>();
        StringBuilder text =
                new StringBuilder("return redis.pcall('" + sample.texts().getFirst() + "'");
        for (Sample.Word word : sample.words().subList(1, sample.words().size())) {
            boolean declared = isDeclared.test(word);
            (declared ? keys : values).add(word.text());
            text.append(declared ? ", KEYS[" + keys.size() : ", ARGV[" + values.size())
                    .append(']');
        }
        return Stream.of(List.of("eval", text + ")", Integer.toString(keys.size())), keys, values)
                .flatMap(List::stream)
                .toArray(String[]::new);
    }
}
