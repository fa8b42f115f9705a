package dev.torc.proxy.sentinel;

import dev.torc.commands.call.spec.RedisVersion;
import dev.torc.proxy.resp.Answer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.BiConsumer;

/**
 * What Sentinel clients are told. Every address is a proxy's.
 *
 * @param sentinels without the one that answers
 */
record Group(String name, Address master, List<Address> replicas, List<Address> sentinels) {
    /** @param isDown whether the managers get no answer from the machine's node */
    record Address(String host, int port, boolean isDown) {
        /** Not for the master: it is either about to be replaced, or busy with a script that its clients wait for. */
        String flags(String role) {
            return isDown ? "s_down," + role + ",disconnected" : role;
        }

        boolean isAt(Address other) {
            return host.equals(other.host) && port == other.port;
        }

        /** Returns a stable ID in the form of Redis's, on which all proxies agree. */
        String id() {
            return "0".repeat(8)
                    + UUID.nameUUIDFromBytes(toString().getBytes(StandardCharsets.UTF_8))
                            .toString()
                            .replace("-", "");
        }

        @Override
        public String toString() {
            return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
        }
    }

    /** Reports Sentinel's events by channel and text. node-redis notices a failover only by {@code +slave}. */
    void changesSince(Group before, BiConsumer<String, String> events) {
        boolean hasSwitched = !master.isAt(before.master);
        if (hasSwitched) {
            events.accept(
                    "+switch-master",
                    "%s %s %s %s %s".formatted(name, before.master.host, before.master.port, master.host, master.port));
        }
        for (Address replica : replicas) {
            String text = "slave %s %s %s @ %s %s %s"
                    .formatted(replica, replica.host, replica.port, name, master.host, master.port);
            Address known =
                    before.replicas.stream().filter(replica::isAt).findAny().orElse(null);
            if (hasSwitched || known == null) {
                events.accept("+slave", text);
            }
            if (replica.isDown != (known != null && known.isDown)) {
                events.accept(replica.isDown ? "+sdown" : "-sdown", text);
            }
        }
    }

    /** Answers SENTINEL, whose subcommand is the second word. */
    byte[] answer(List<String> words, Answer out) {
        String subcommand = words.get(1).toLowerCase(Locale.ROOT);
        switch (subcommand) {
            case "masters" -> describeMaster(out.array(1));
            case "master" -> describeMaster(out);
            case "get-master-addr-by-name" -> {
                if (words.size() == 3 && !words.get(2).equals(name)) {
                    return out.nullArray().bytes();
                }
                out.array(2).bulk(master.host).bulk(Integer.toString(master.port));
            }
            case "replicas", "slaves" -> {
                out.array(replicas.size());
                replicas.forEach(replica -> describe(
                        out,
                        replica.toString(),
                        replica,
                        replica.flags("slave"),
                        List.of(
                                "role-reported",
                                "slave",
                                "master-link-status",
                                replica.isDown ? "err" : "ok",
                                "master-host",
                                master.host,
                                "master-port",
                                master.port)));
            }
            case "sentinels" -> {
                out.array(sentinels.size());
                sentinels.forEach(
                        sentinel -> describe(out, sentinel.id(), sentinel, sentinel.flags("sentinel"), List.of()));
            }
            default -> {
                return Answer.error("ERR unknown subcommand '" + words.get(1)
                        + "'. This port serves only discovery; use 'torc cluster' for administration");
            }
        }
        if (words.size() != (subcommand.equals("masters") ? 2 : 3)) {
            return Answer.error("ERR wrong number of arguments for 'sentinel|" + subcommand + "' command");
        }
        return words.size() == 2 || words.get(2).equals(name)
                ? out.bytes()
                : Answer.error("ERR No such master with that name");
    }

    private void describeMaster(Answer out) {
        describe(
                out,
                name,
                master,
                "master",
                List.of(
                        "role-reported",
                        "master",
                        "num-slaves",
                        replicas.size(),
                        "num-other-sentinels",
                        sentinels.size(),
                        "quorum",
                        (sentinels.size() + 1) / 2 + 1));
    }

    private static void describe(Answer out, String name, Address address, String flags, List<Object> more) {
        List<Object> pairs = new ArrayList<>(
                List.of("name", name, "ip", address.host, "port", address.port, "runid", address.id(), "flags", flags));
        pairs.addAll(more);
        out.map(pairs.size() / 2);
        pairs.forEach(word -> out.bulk(word.toString()));
    }

    String info() {
        return "# Server\r\nredis_version:" + RedisVersion.TEXT
                + "\r\nredis_mode:sentinel\r\n\r\n# Sentinel\r\nsentinel_masters:1\r\nmaster0:name=" + name
                + ",status=ok,address=" + master + ",slaves=" + replicas.size() + ",sentinels=" + (sentinels.size() + 1)
                + "\r\n";
    }
}
