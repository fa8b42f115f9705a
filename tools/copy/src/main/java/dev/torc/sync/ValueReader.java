package dev.torc.sync;

import dev.torc.nodes.NodeClient;
import dev.torc.protocol.client.RespValue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/** Reads values with the commands of their types. So servers with different encodings can be compared. */
final class ValueReader {
    private static final byte[] FIRST = Target.ascii("0");
    private static final byte[] LAST = Target.ascii("-1");

    private final NodeClient server;
    private final boolean tellsExpiry;
    private final boolean fieldsExpire;

    ValueReader(NodeClient server) throws IOException {
        this.server = server;
        CommandTable commands = new CommandTable(server);
        this.tellsExpiry = commands.has("PEXPIRETIME");
        this.fieldsExpire = commands.has("HPEXPIRETIME");
    }

    /** Returns whether expiry times come from the server itself, and are not computed from the remaining time. */
    boolean isExact() {
        return tellsExpiry;
    }

    /** @param keys keys of one database */
    List<Value> read(List<DatabaseKey> keys) throws IOException {
        server.select(keys.getFirst().database());
        List<TypedRead> reads = TypedRead.prepare(server, keys, fieldsExpire);
        for (DatabaseKey key : keys) {
            server.send(Target.ascii(tellsExpiry ? "PEXPIRETIME" : "PTTL"), key.bytes());
        }
        List<Long> expiries = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            long expiry = server.answer().integer();
            expiries.add(expiry < 0 ? 0 : tellsExpiry ? expiry : System.currentTimeMillis() + expiry);
        }
        for (TypedRead read : reads) {
            ask(read.type(), read.key().bytes());
            if (!read.fields().isEmpty()) {
                server.send(read.fieldTimes());
            }
        }
        List<Value> values = new ArrayList<>();
        for (TypedRead read : reads) {
            values.add(new Value(read.type(), expiries.get(values.size()), digest(read.type()), fieldTimes(read)));
        }
        return values;
    }

    /** Returns a digest of the times at which a hash's fields expire. It is empty if none does. */
    private String fieldTimes(TypedRead read) throws IOException {
        if (read.fields().isEmpty()) {
            return "";
        }
        RespValue times = answer();
        MessageDigest sum = sha256();
        boolean anyExpires = false;
        for (int i = 0; !times.isError() && i < times.items().size(); i++) {
            if (times.item(i).integer() >= 0) {
                anyExpires = true;
                sum.update(read.fields().get(i));
                add(times.item(i), sum);
            }
        }
        return anyExpires ? HexFormat.of().formatHex(sum.digest()) : "";
    }

    private void ask(String type, byte[] key) throws IOException {
        switch (type) {
            case "string" -> server.send(Target.ascii("GET"), key);
            case "list" -> server.send(Target.ascii("LRANGE"), key, FIRST, LAST);
            case "set" -> server.send(Target.ascii("SMEMBERS"), key);
            case "hash" -> server.send(Target.ascii("HGETALL"), key);
            case "zset" -> server.send(Target.ascii("ZRANGE"), key, FIRST, LAST, Target.ascii("WITHSCORES"));
            case "stream" -> {
                server.send(Target.ascii("XRANGE"), key, Target.ascii("-"), Target.ascii("+"));
                server.send(Target.ascii("XINFO"), Target.ascii("GROUPS"), key);
            }
            default -> {} // for types of modules, only the existence is compared
        }
    }

    private String digest(String type) throws IOException {
        MessageDigest sum = sha256();
        switch (type) {
            case "string", "list" -> add(answer(), sum);
            case "zset" -> addScored(answer(), sum);
            case "set" -> addSorted(answer(), 1, sum);
            case "hash" -> addSorted(answer(), 2, sum);
            case "stream" -> {
                add(answer(), sum);
                addGroups(answer(), sum);
            }
            default -> {
                return type;
            }
        }
        return HexFormat.of().formatHex(sum.digest());
    }

    /** Adds scores in one form, because servers write the same score with more or fewer digits. */
    private static void addScored(RespValue members, MessageDigest sum) throws IOException {
        if (!members.type().hasItems()) {
            return;
        }
        for (int i = 0; i + 1 < members.items().size(); i += 2) {
            add(members.item(i), sum);
            sum.update(ByteBuffer.allocate(Double.BYTES)
                    .putDouble(TypedRead.score(members.item(i + 1)))
                    .array());
        }
    }

    private static void addGroups(RespValue groups, MessageDigest sum) throws IOException {
        if (!groups.type().hasItems()) {
            return;
        }
        for (RespValue group : groups.items()) {
            for (String field : List.of("name", "pending", "last-delivered-id")) {
                RespValue value = group.get(field);
                if (value != null) {
                    add(value, sum);
                }
            }
        }
    }

    /**
     * Returns the next answer. It is an error if the key's type has changed meanwhile. The key is then compared again.
     */
    private RespValue answer() throws IOException {
        RespValue answer = server.receive();
        boolean hasChanged = answer.isError()
                && (answer.text().startsWith("WRONGTYPE") || answer.text().startsWith("ERR no such key"));
        if (answer.isError() && !hasChanged) {
            throw new IOException(server.address() + ": " + answer.text());
        }
        return answer;
    }

    private static void add(RespValue value, MessageDigest sum) throws IOException {
        if (value.type().hasItems()) {
            sum.update(length(value.items().size()));
            for (RespValue item : value.items()) {
                add(item, sum);
            }
            return;
        }
        byte[] bytes = value.bytes();
        sum.update(length(bytes == null ? -1 : bytes.length));
        sum.update(bytes == null ? new byte[0] : bytes);
    }

    /** @param group number of items that belong together, such as a field and its value */
    private static void addSorted(RespValue value, int group, MessageDigest sum) throws IOException {
        if (!value.type().hasItems()) {
            add(value, sum);
            return;
        }
        List<byte[]> digests = new ArrayList<>();
        List<RespValue> items = value.items();
        for (int i = 0; i + group <= items.size(); i += group) {
            MessageDigest one = sha256();
            for (RespValue item : items.subList(i, i + group)) {
                add(item, one);
            }
            digests.add(one.digest());
        }
        digests.sort(Arrays::compare);
        digests.forEach(sum::update);
    }

    private static byte[] length(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e); // every Java has SHA-256
        }
    }
}
