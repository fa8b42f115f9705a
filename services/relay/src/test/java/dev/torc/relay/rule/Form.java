package dev.torc.relay.rule;

import dev.torc.peers.RespReply;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What a key holds, and the ways to read, store, change and delete it. {@link Ways} explains the notation. Each value
 * shows the versions of its row that it was made of.
 */
enum Form {
    STRING(
            "GET K|MGET K|MEMCACHED_RO K get_k|MEMCACHED_RO K mg_k_v",
            "SET K V|SET K V EX 100000|SETEX K 100000 V|GETSET K V|MSET K V|SETRANGE K 0 V"
                    + "|MULTI;SET S V;RENAME S K;EXEC|MULTI;SET S V;COPY S K REPLACE;EXEC"
                    + "|EVAL return(redis.call('set',KEYS[1],ARGV[1])) 1 K V"
                    + "|MEMCACHED K set_k_7_0_1500 V|MEMCACHED K ms_k_1500 V",
            "",
            "GETDEL K|DELEX K|MEMCACHED K delete_k|MEMCACHED K md_k",
            "GETEX K PXAT 1|SET K V XX|SET K V PXAT 1|MEMCACHED K replace_k_0_0_1500 V|MEMCACHED K touch_k_-1"
                    + "|MEMCACHED K set_k_0_-1_1500 V|MEMCACHED K gat_-1_k|MEMCACHED K mg_k_T-1"),
    TAGGED_STRING(
            "GET K|MEMCACHED_RO K get_k",
            "SET K V TAGS 1 T|SET K V TAGS 2 other T|MULTI;SET K V;TAG K T;EXEC",
            "",
            "GETDEL K|DELEX K|MEMCACHED K delete_k",
            "GETEX K PXAT 1"),
    COUNTER(
            "GET K",
            "SET K B|MULTI;DEL K;INCRBY K B;EXEC",
            "INCRBY K B|DECRBY K -B|EVAL return(redis.call('incrby',KEYS[1],ARGV[1])) 1 K B",
            "GETDEL K|MEMCACHED K delete_k",
            ""),
    HASH(
            "HGET K f",
            "HSET K f V|HMSET K g 1 f V|HSETEX K EX 100000 FIELDS 1 f V|MULTI;DEL K;HSET K f V;EXEC",
            "",
            "HDEL K f|HGETDEL K FIELDS 1 f",
            "HPEXPIREAT K 1 FIELDS 1 f"),
    TAGGED_HASH("HGET K f", "MULTI;HSET K f V;TAG K T;EXEC", "", "HDEL K f|HGETDEL K FIELDS 1 f", ""),
    FIELD_COUNTER("HGET K f", "HSET K f B|MULTI;DEL K;HINCRBY K f B;EXEC", "HINCRBY K f B", "HDEL K f", ""),
    SET(
            "SMEMBERS K",
            "MULTI;DEL K;SADD K N;EXEC|MULTI;SADD S N;SUNIONSTORE K S;DEL S;EXEC",
            "SADD K N|MULTI;SADD S N;SMOVE S K N;EXEC",
            "SREM K O",
            "SINTERSTORE K S"),
    TAGGED_SET("SMEMBERS K", "MULTI;DEL K;SADD K N;TAG K T;EXEC", "MULTI;SADD K N;TAG K T;EXEC", "SREM K O", ""),
    SORTED_SET(
            "ZSCORE K f",
            "ZADD K N f|MULTI;DEL K;ZINCRBY K N f;EXEC",
            "",
            "ZREM K f|ZREMRANGEBYSCORE K -inf +inf|ZREMRANGEBYRANK K 0 -1",
            ""),
    /** A replicated list has a home region. The others refuse its writes. */
    LIST(
            "LRANGE K 0 -1",
            "MULTI;DEL K;RPUSH K N;EXEC|MULTI;LPUSH K N;LTRIM K 0 0;EXEC|MULTI;RPUSH S N;SORT S STORE K;DEL S;EXEC",
            "RPUSH K N|LPUSH K N|MULTI;RPUSH S N;LMOVE S K LEFT RIGHT;EXEC",
            "LTRIM K 1 0",
            "");

    final List<String> reads;

    /** These replace the value. */
    final List<String> stores;

    /** These add to the value, so that it shows several versions. */
    final List<String> additions;

    /** These remove the value, and count as deletes for {@code replicas-confirm}. */
    final List<String> deletes;

    /** These end the old value too, but count as plain writes. They may leave the key missing. */
    final List<String> endings;

    Form(String reads, String stores, String additions, String deletes, String endings) {
        this.reads = Ways.of(reads);
        this.stores = Ways.of(stores);
        this.additions = Ways.of(additions);
        this.deletes = Ways.of(deletes);
        this.endings = Ways.of(endings);
    }

    boolean isTagged() {
        return name().startsWith("TAGGED");
    }

    boolean takesLeases() {
        return this == STRING || this == TAGGED_STRING;
    }

    /** Returns the versions that the reply to a read shows, in ascending order; none if the key is missing. */
    List<Long> versions(RespReply reply, Item item) {
        if (reply.isAggregate()) {
            return reply.items().stream()
                    .flatMap(each -> versions(each, item).stream())
                    .sorted()
                    .toList();
        }
        String text = reply.isText() ? Ways.withoutMemcachedLines(reply.text()) : "";
        if (text.isEmpty()) {
            return List.of();
        }
        if (this == COUNTER || this == FIELD_COUNTER) {
            long sum = Long.parseLong(text);
            return IntStream.range(0, Long.SIZE)
                    .filter(bit -> (sum >>> bit & 1) != 0)
                    .mapToObj(item::versionOfBit)
                    .toList();
        }
        return List.of(Ways.version(text));
    }
}
