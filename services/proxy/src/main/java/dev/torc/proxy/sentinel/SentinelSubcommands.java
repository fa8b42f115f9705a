package dev.torc.proxy.sentinel;

import dev.torc.protocol.text.Glob;
import dev.torc.proxy.resp.Answer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The subcommands of SENTINEL that change nothing. */
record SentinelSubcommands(Group group, List<Group.Address> formerMasters, Answer out, long nowMs) {
    /** The number of arguments of each, under Redis's names. Valkey says "primary" for "master". */
    private static final Map<String, Integer> ARGUMENTS = Map.ofEntries(
            Map.entry("masters", 0),
            Map.entry("myid", 0),
            Map.entry("pending-scripts", 0),
            Map.entry("help", 0),
            Map.entry("master", 1),
            Map.entry("get-master-addr-by-name", 1),
            Map.entry("replicas", 1),
            Map.entry("slaves", 1),
            Map.entry("sentinels", 1),
            Map.entry("ckquorum", 1),
            Map.entry("config", 2),
            Map.entry("is-master-down-by-addr", 4));

    private static final Map<String, String> SETTINGS = Map.of(
            "resolve-hostnames", "yes",
            "announce-hostnames", "yes",
            "announce-ip", "",
            "announce-port", "0",
            "sentinel-user", "",
            "sentinel-pass", "",
            "loglevel", "notice");

    /** @param words begin with the subcommand */
    byte[] answer(List<String> words) {
        String name = words.getFirst()
                .toLowerCase(Locale.ROOT)
                .replace("primaries", "masters")
                .replace("primary", "master");
        List<String> arguments = words.subList(1, words.size());
        if (name.equals("info-cache")) {
            return arguments.isEmpty()
                    ? Answer.error("ERR wrong number of arguments for 'sentinel|info-cache' command")
                    : infoCache(arguments);
        }
        boolean changes = name.equals("config")
                && !arguments.isEmpty()
                && !arguments.getFirst().equalsIgnoreCase("get");
        if (changes || !(ARGUMENTS.get(name) instanceof Integer count)) {
            return Answer.error("ERR unknown subcommand '" + words.getFirst()
                    + "'. This port serves only discovery; use 'torc cluster' for administration");
        }
        if (arguments.size() != count && !(name.equals("config") && arguments.size() > count)) {
            return Answer.error("ERR wrong number of arguments for 'sentinel|" + name + "' command");
        }
        if (count == 1 && !arguments.getFirst().equals(group.name())) {
            return name.equals("get-master-addr-by-name")
                    ? out.nullArray().bytes()
                    : Answer.error("ERR No such master with that name");
        }
        switch (name) {
            case "ckquorum" -> {
                return checkQuorum();
            }
            case "masters" -> list(List.of(group.describeMaster(nowMs)));
            case "master" -> map(group.describeMaster(nowMs));
            case "get-master-addr-by-name" ->
                out.array(2)
                        .bulk(group.master().host())
                        .bulk(Integer.toString(group.master().port()));
            case "replicas", "slaves" ->
                list(Stream.concat(group.replicas().stream(), formerMasters.stream())
                        .map(each -> group.describeReplica(each, nowMs))
                        .toList());
            case "sentinels" ->
                list(group.sentinels().stream()
                        .map(each -> group.describeSentinel(each, nowMs))
                        .toList());
            case "myid" -> out.bulk(group.self().id());
            case "pending-scripts" -> out.array(0);
            case "is-master-down-by-addr" -> out.array(3).integer(0).bulk("*").integer(0);
            case "config" -> {
                Map<String, Object> found = new TreeMap<>(SETTINGS);
                found.keySet()
                        .removeIf(setting ->
                                arguments.stream().skip(1).noneMatch(pattern -> Glob.matches(pattern, setting, true)));
                map(found);
            }
            default -> {
                out.array(ARGUMENTS.size());
                ARGUMENTS.keySet().stream().sorted().forEach(each -> out.bulk(each.toUpperCase(Locale.ROOT)));
            }
        }
        return out.bytes();
    }

    /** No INFO is ever cached, so the master and each replica have none. */
    private byte[] infoCache(List<String> names) {
        if (!names.contains(group.name())) {
            return out.array(0).bytes();
        }
        int instances = 1 + group.replicas().size();
        out.array(2).bulk(group.name()).array(instances);
        for (int i = 0; i < instances; i++) {
            out.array(2).integer(0).nullValue();
        }
        return out.bytes();
    }

    /** A machine's Sentinel stands for its manager, and a failover needs a majority of those. */
    private byte[] checkQuorum() {
        long usable =
                1 + group.sentinels().stream().filter(other -> !other.isDown()).count();
        return usable >= group.quorum()
                ? ("+OK " + usable + " usable Sentinels. Quorum and failover authorization can be reached\r\n")
                        .getBytes(StandardCharsets.US_ASCII)
                : Answer.error(
                        "NOQUORUM " + usable
                                + " usable Sentinels. Not enough available Sentinels to reach the majority and authorize a failover");
    }

    private void list(List<Map<String, Object>> items) {
        out.array(items.size());
        items.forEach(this::map);
    }

    private void map(Map<String, Object> fields) {
        out.map(fields.size());
        fields.forEach((name, value) -> out.bulk(name).bulk(value.toString()));
    }
}
