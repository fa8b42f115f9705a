package dev.torc.acceptance.differential;

import dev.torc.commands.call.spec.CommandArgument;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.CommandTable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Makes commands from a seed. Their form follows the arguments that the command specs document, so that a command needs
 * no more than a place in {@link #COMMANDS} to be tested; then one in four is spoilt: a word too many or too few,
 * options repeated, contradicting or in another order, a value that does not belong there. Names and tokens come in
 * every case.
 */
final class CommandGenerator {
    /**
     * Commands and how often they come. Left out are those that end the connection or the server, wait, or write files;
     * scripts test them. So is DBSIZE, which counts a key set with a time in the past until something happens to look
     * at it.
     */
    private static final String COMMANDS = """
            8 set
            4 get getex append setrange incrby incrbyfloat
            3 getset getdel mset msetnx setnx setex psetex incr decr decrby getrange lcs
            2 strlen mget substr delex digest msetex increx
            4 expire pexpire expireat pexpireat persist
            3 copy rename renamenx move ttl pttl expiretime pexpiretime
            2 del unlink exists touch type keys scan randomkey
            2 object|encoding object|refcount object|freq sort sort_ro
            1 object|help object|idletime
            1 select
            1 echo ping client|getname client|setname client|id hello
            8 hset
            3 hget hdel hincrby hincrbyfloat hsetnx hmset hmget hgetall
            1 hexists hstrlen hlen hkeys hvals hrandfield hscan
            2 hsetex hgetex hgetdel hexpire hpexpire hexpireat hpexpireat hpersist
            1 httl hpttl hexpiretime hpexpiretime
            8 rpush lpush
            3 lpop rpop lrange lindex linsert lrem lset ltrim lpos lmove rpoplpush lmpop
            1 llen lpushx rpushx
            8 sadd
            3 srem smismember smove sinter sunion sdiff sinterstore sunionstore sdiffstore sintercard
            1 scard sismember smembers srandmember sscan
            4 setbit bitfield
            4 bitop
            2 getbit bitcount bitpos bitfield_ro
            12 zadd
            3 zincrby zrem zscore zmscore zrank zrevrank zrange zrangebyscore zrangebylex zrevrange zrevrangebyscore
            2 zrevrangebylex zrangestore zcount zlexcount zremrangebyrank zremrangebyscore zremrangebylex zpopmin zpopmax
            2 zmpop zunion zinter zdiff zunionstore zinterstore zdiffstore zintercard
            1 zcard zrandmember zscan
            8 pfadd
            3 pfcount pfmerge
            1 pfdebug
            8 geoadd
            3 geosearch geosearchstore georadius georadiusbymember
            1 geopos geohash geodist georadius_ro georadiusbymember_ro
            16 xadd
            6 xreadgroup xgroup|create
            3 xrange xrevrange xdel xack xclaim xautoclaim xread xpending
            2 xtrim xgroup|setid xgroup|createconsumer xgroup|delconsumer xinfo|stream xinfo|groups
            1 xlen xsetid xgroup|destroy xinfo|consumers
            2 swapdb
            1 flushdb flushall time memory|usage config|get command|count
            2 command|getkeys command|getkeysandflags command|info command|docs
            """;

    private static final CommandTable<Boolean> TABLE =
            CommandTable.<Boolean>builder().registerRest(true, _ -> true).build();

    /** What not to generate, while a server lacks it: full names with commas between. */
    private static final Set<String> WITHOUT =
            Set.of(System.getProperty("torc.differential.without", "").split(",", -1));

    private static final List<CommandSpec> WEIGHTED = weighted();

    private static final List<String> SETTINGS =
            List.of("maxmemory", "maxmemory-policy", "timeout", "proto-max-bulk-len", "MaxMemory-Samples", "nosuch");

    /** Where a time in milliseconds stands; a small number there would soon expire. */
    private static final Set<String> MILLISECOND_WORDS =
            Set.of("px", "pxat", "hpexpire", "hpexpireat", "psetex", "pexpire", "pexpireat");

    private static final Set<String> SECOND_WORDS =
            Set.of("ex", "exat", "hexpire", "hexpireat", "setex", "expire", "expireat");

    private static final Pattern SOON_MS = Pattern.compile("[1-9]\\d{0,5}");
    private static final Pattern SOON_SECONDS = Pattern.compile("[1-9]\\d?");

    /** Each sequence is mostly about one kind of values: else hardly any command would find a key of its own. */
    static final List<String> THEMES = List.of(
            "string",
            "string",
            "bitmap",
            "hash",
            "hash",
            "list",
            "set",
            "sorted-set",
            "hyperloglog",
            "geo",
            "stream",
            "stream");

    private static final int THEME_SHARE = 3;

    /** Arguments of streams' commands whose replies depend on the clock or on the size of Redis's blocks. */
    private static final Set<String> UNSTEADY = Set.of("*", "~", "BLOCK", "CLAIM", "LIMIT");

    private static final String STREAMS = "stream";

    private final Random random;
    private final Pools pools;
    private final List<CommandSpec> themed;

    /** Whether the command is about streams, where arguments are ids. */
    private boolean ids;

    /** What the last {@code numkeys} was; 0: none. */
    private int keys;

    /** @param themes groups of commands, one of which the sequence is mostly about */
    CommandGenerator(long seed, long nowSeconds, List<String> themes) {
        this.random = new Random(seed);
        this.pools = new Pools(random, nowSeconds);
        String theme = themes.get(random.nextInt(themes.size()));
        this.themed =
                WEIGHTED.stream().filter(spec -> spec.group().equals(theme)).toList();
    }

    private static List<CommandSpec> weighted() {
        List<CommandSpec> weighted = new ArrayList<>();
        for (String line : COMMANDS.split("\n", -1)) {
            String[] words = line.split(" ", -1);
            for (int i = 1; i < words.length; i++) {
                CommandSpec spec = Objects.requireNonNull(TABLE.lookupFullName(words[i]), words[i]);
                if (!WITHOUT.contains(words[i])) {
                    weighted.addAll(Collections.nCopies(Integer.parseInt(words[0]), spec));
                }
            }
        }
        return weighted;
    }

    List<List<String>> sequence(int length) {
        List<List<String>> commands = new ArrayList<>();
        for (int i = 0; i < length; i++) {
            commands.add(next());
        }
        return withoutWhatOnlyTorcTakes(commands);
    }

    /** Replaces empty weights for SORT, and empty or negative cursors. The scripts cover these intended differences. */
    private static List<List<String>> withoutWhatOnlyTorcTakes(List<List<String>> commands) {
        boolean isSortedLater = false;
        for (int i = commands.size() - 1; i >= 0; i--) {
            List<String> words = new ArrayList<>(commands.get(i));
            String name = words.getFirst().toLowerCase(Locale.ROOT);
            int cursor = name.equals("scan") ? 1 : 2;
            if (name.matches("[hsz]?scan")
                    && cursor < words.size()
                    && words.get(cursor).matches("(?s)(-\\d+|\0.*)?")) {
                words.set(cursor, "x");
            }
            if (isSortedLater) {
                words.replaceAll(word -> word.isEmpty() ? "e" : word);
            }
            isSortedLater |= name.startsWith("sort");
            commands.set(i, words);
        }
        return commands;
    }

    List<String> next() {
        List<CommandSpec> from = random.nextInt(THEME_SHARE) == 0 ? WEIGHTED : themed;
        CommandSpec spec = from.get(random.nextInt(from.size()));
        keys = 0;
        List<String> fixed = new ArrayList<>();
        for (String name : spec.fullName().split("\\|", -1)) {
            fixed.add(anyCase(name));
        }
        if (spec.fullName().startsWith("command|getkeys")) {
            fixed.addAll(next());
            return fixed;
        }
        List<List<String>> options = new ArrayList<>();
        boolean isOrdered = spec.group().equals(STREAMS); // there options stand before what they are about
        ids = isOrdered;
        for (CommandArgument argument : shared(spec.docs().arguments())) {
            if (isOrdered && argument.isOptional()) {
                fixed.addAll(random.nextInt(3) == 0 ? option(argument) : List.of());
            } else if (!argument.isOptional() || argument.name().equals("command-name")) {
                addAll(argument, fixed);
            } else if (random.nextInt(3) == 0) {
                options.add(option(argument));
            }
        }
        boolean spoilt = random.nextInt(4) == 0;
        if (spoilt && !isOrdered) {
            spoilOptions(spec, options);
        }
        List<String> words = new ArrayList<>(fixed);
        options.forEach(words::addAll);
        if (spoilt && random.nextBoolean()) {
            spoilWords(words);
        }
        if (words.stream().anyMatch(word -> word.matches("(?i)ifd?(eq|ne)"))) {
            words.removeIf(word -> word.matches("(?i)[nx]x")); // Redis overlooks some of these conflicts
        }
        if (spec.name().equals("increx")) {
            words.removeIf(word -> word.matches("(?i)[nx]x")); // only Torc has these options
        }
        return withoutSoonExpiry(words);
    }

    /** Without what the oracle does not know. */
    private List<CommandArgument> shared(List<CommandArgument> arguments) {
        return arguments.stream()
                .filter(argument -> {
                    String token = Objects.requireNonNullElse(argument.token(), "");
                    return !(ids && UNSTEADY.contains(token)) && !argument.isExtension();
                })
                .toList();
    }

    private List<String> option(CommandArgument argument) {
        List<String> words = new ArrayList<>();
        addAll(argument, words);
        return words;
    }

    private void addAll(CommandArgument argument, List<String> words) {
        int times = argument.isMultiple() ? 1 + random.nextInt(4) : 1;
        if (argument.name().equals("streams")) {
            keys = 1 + random.nextInt(2);
        }
        if (keys > 0 && List.of("key", "weight", "id", "field", "data").contains(argument.name())) {
            times = keys;
        }
        for (int i = 0; i < times; i++) {
            String token = argument.token();
            if (token != null && (i == 0 || argument.flags().contains("multiple_token"))) {
                words.add(anyCase(token));
            }
            addValue(argument, words);
        }
    }

    private void addValue(CommandArgument argument, List<String> words) {
        switch (argument.type()) {
            case "pure-token" -> {}
            case "oneof" -> {
                List<CommandArgument> choices = shared(argument.arguments());
                addAll(choices.get(random.nextInt(choices.size())), words);
            }
            case "block" -> {
                for (CommandArgument inner : argument.arguments()) {
                    // Redis does not answer a wrong password while earlier replies wait to be sent.
                    boolean isLogin = "AUTH".equals(inner.token());
                    if (!isLogin && (!inner.isOptional() || random.nextBoolean())) {
                        addAll(inner, words);
                    }
                }
            }
            case "key" -> words.add(pools.key());
            case "pattern" -> words.add(pools.pattern());
            case "double" -> words.add(floating(argument.name()));
            case "unix-time" ->
                words.add(argument.name().contains("milli") ? pools.unixMilliseconds() : pools.unixSeconds());
            case "integer" -> words.add(integer(argument.name()));
            default -> words.add(text(argument.name()));
        }
    }

    private String floating(String name) {
        return switch (name) {
            case "score", "weight", "increment" -> random.nextInt(10) == 0 ? pools.floating() : pools.score();
            case "min", "max" -> pools.rangeEnd();
            case "longitude", "latitude", "radius", "width", "height" ->
                random.nextInt(20) == 0 ? pools.floating() : pools.degrees();
            default -> pools.floating();
        };
    }

    private String integer(String name) {
        return switch (name) {
            case "min-idle-time" -> streamText(name);
            case "seconds" -> pools.seconds();
            case "milliseconds" -> pools.milliseconds();
            case "index", "index1", "index2", "db", "destination-db" -> pools.database();
            case "protover" -> random.nextInt(4) == 0 ? pools.integer() : "3";
            case "numkeys", "numfields" -> {
                keys = 1 + random.nextInt(3);
                yield random.nextInt(12) == 0 ? pools.integer() : Integer.toString(keys);
            }
            case "cursor" -> random.nextInt(8) == 0 ? "x" : "0"; // others depend on the table
            case "offset" -> Integer.toString(random.nextInt(200) - 2); // a large one would be a large string
            case "ifdeq-digest", "ifdne-digest" -> "0123456789abcdef"; // Redis replies twice to GET with a bad one
            case "bit" -> Integer.toString(random.nextInt(2));
            default -> pools.integer();
        };
    }

    private String streamText(String name) {
        return switch (name) {
            case "group" -> random.nextInt(3) == 0 ? "h" : "g";
            case "consumer" -> pools.element();
            case "min-idle-time" -> random.nextInt(4) == 0 ? "100000000" : "0";
            case "id", "last-id", "lastid", "max-deleted-id", "threshold", "start", "end" ->
                keys > 0 && random.nextBoolean() ? ">" : pools.id();
            default -> random.nextInt(4) == 0 ? pools.value() : pools.element();
        };
    }

    private String text(String name) {
        if (ids) {
            return streamText(name);
        }
        return switch (name) {
            case "encoding" ->
                random.nextInt(15) == 0 ? "u64" : (random.nextBoolean() ? "i" : "u") + (1 + random.nextInt(63));
            case "min", "max", "start", "stop" -> pools.rangeEnd();
            case "field", "member", "element", "pivot" -> random.nextInt(4) == 0 ? pools.value() : pools.element();
            case "command-name", "command" ->
                WEIGHTED.get(random.nextInt(WEIGHTED.size())).fullName();
            case "parameter" -> SETTINGS.get(random.nextInt(SETTINGS.size()));
            case "subcommand" ->
                List.of("ENCODING", "decode", "GETREG", "todense").get(random.nextInt(4));
            case "type" -> random.nextBoolean() ? "string" : "hash";
            case "category" -> random.nextBoolean() ? "string" : "nosuch";
            case "connection-name" -> random.nextBoolean() ? "name" : pools.value();
            default -> pools.value();
        };
    }

    private void spoilOptions(CommandSpec spec, List<List<String>> options) {
        for (CommandArgument argument : shared(spec.docs().arguments())) {
            if (argument.isOptional() && random.nextInt(3) == 0) {
                options.add(option(argument));
            }
        }
        if (!options.isEmpty() && random.nextInt(3) == 0) {
            options.add(options.get(random.nextInt(options.size())));
        }
        Collections.shuffle(options, random);
    }

    /** The first word stays: without it an option such as SYNC would be a command of its own. */
    private void spoilWords(List<String> words) {
        if (words.size() == 1) {
            words.add(pools.junk());
            return;
        }
        int at = 1 + random.nextInt(words.size() - 1);
        switch (random.nextInt(5)) {
            case 0 -> words.remove(words.size() - 1);
            case 1 -> words.add(pools.junk());
            case 2 -> words.add(1 + random.nextInt(words.size()), pools.junk());
            case 3 -> words.set(at, pools.junk());
            default -> words.remove(at);
        }
    }

    private List<String> withoutSoonExpiry(List<String> words) {
        boolean ms = words.stream().anyMatch(word -> MILLISECOND_WORDS.contains(word.toLowerCase(Locale.ROOT)));
        boolean seconds = words.stream().anyMatch(word -> SECOND_WORDS.contains(word.toLowerCase(Locale.ROOT)));
        if (!ms && !seconds) {
            return words;
        }
        Pattern soon = ms ? SOON_MS : SOON_SECONDS;
        return words.stream()
                .map(word -> soon.matcher(word).matches() ? word + (100_000 + random.nextInt(900_000)) : word)
                .toList();
    }

    private String anyCase(String word) {
        return switch (random.nextInt(4)) {
            case 0 -> word.toLowerCase(Locale.ROOT);
            case 1 -> {
                StringBuilder mixed = new StringBuilder(word);
                for (int i = 0; i < word.length(); i++) {
                    char c = word.charAt(i);
                    mixed.setCharAt(i, random.nextBoolean() ? Character.toUpperCase(c) : Character.toLowerCase(c));
                }
                yield mixed.toString();
            }
            default -> word.toUpperCase(Locale.ROOT);
        };
    }
}
