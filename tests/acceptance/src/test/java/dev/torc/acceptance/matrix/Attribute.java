package dev.torc.acceptance.matrix;

import static dev.torc.acceptance.matrix.Type.FAR;
import static dev.torc.acceptance.matrix.Type.Family.HASH;
import static dev.torc.acceptance.matrix.Type.Family.STREAM;
import static dev.torc.acceptance.matrix.Type.Family.STRING;

import dev.torc.acceptance.matrix.Type.Family;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Something that a key or a server has beside values, or that happens to a key while a path runs. Each text is one
 * {@link Step}.
 */
final class Attribute {
    /** The pattern of {@code maxmemory-spared-keys} on all servers matches keys with this prefix. */
    static final String SPARED = "spared:";

    /** A placement rule covers this prefix on the paths whose clusters move or save keys by slot. */
    static final String RULED = "ruled:";

    static final int OTHER_DATABASE = 3;

    /** The first whole database whose home slot is among the first slots that a second shard gets. */
    static final int WHOLE_DATABASE = 47;

    /** Gives a stream an idle group, and a group with pending entries of two consumers and with an idle consumer. */
    private static final String GROUPS = "XGROUP CREATE $ idle 5-1 ENTRIESREAD 1; XGROUP CREATE $ busy 0;"
            + " XGROUP CREATECONSUMER $ busy cy; XREADGROUP GROUP busy ann COUNT 7 STREAMS $ >;"
            + " XCLAIM $ busy bob 0 5-1 TIME 1700000000000 RETRYCOUNT 9 JUSTID";

    /** Gives entries of the busy group back, one of them twice. The claim queue does not follow the ids. */
    private static final String RELEASES = "XNACK $ busy FAIL FORCE IDS 3 5-1 4-1 3-1; XNACK $ busy FATAL IDS 1 5-1";

    /** Gives a stream two producers. Its ids lie in the future, so they are equal on all servers, and never expire. */
    private static final String PRODUCERS = "XADD $ " + FAR + "-* f v; XCFGSET $ IDMP-DURATION 900 IDMP-MAXSIZE 2;"
            + " XADD $ IDMP ann m1 * f 1; XADD $ IDMP ann m2 * f 2; XADD $ IDMP ann m2 * f 2; XADD $ IDMPAUTO bob * f 3";

    private static final String FLAGS = "MEMCACHED $ 'set $ 4000000000 0 0' ''";
    private static final String FIELDS =
            "HPEXPIREAT $ " + FAR + " FIELDS 2 e2 e3; HPEXPIREAT $ 4000000000000 FIELDS 1 e0";
    private static final String TTL = "PEXPIREAT $ " + FAR;
    private static final String TAG = "TAG $ bystander row:%";
    private static final String INVALIDATE = "INVALIDATE TAG row:%";
    private static final String TAG_OF_FAMILY = "TAG $ bystander %:1";
    private static final String INVALIDATE_FAMILY = "INVALIDATE FAMILY %";
    private static final String MATCH = "INVALIDATE MATCH *[{}]%}*";
    private static final String STALE_WITH_CAS = "MEMCACHED $ 'md $ I E4711'";
    private static final String CALL = "FCALL_RO f% 0; FUNCTION LIST LIBRARYNAME % WITHCODE";
    private static final String RULES = "SHIELD LIST";
    private static final String INDEX = "FT.CREATE % PREFIX 1 %: SCHEMA t TAG SEPARATOR ' '";
    private static final String USER = "ACL SETUSER % on >secret '~a:*' &news +@read -keys '(+set ~b:*)'";

    /** What {@code torc follow} leaves in a shard. The time lies in 2023, so the figure is fresh within 31 years. */
    private static final String MARKS =
            "REGION MARKS database:% RAISE " + Client.TOKEN + " 'log/0 1 0:17:1700000000000'";

    static final Attribute NONE = ofKeys("none").twice();

    static final List<Attribute> ALL = List.of(
            NONE,
            ofKeys("TTL, and spared").prefix(SPARED).then(TTL),
            ofKeys("fields' TTLs", HASH).then(FIELDS),
            ofKeys("groups", STREAM).then(GROUPS),
            ofKeys("released entries", STREAM).twice().then(GROUPS, RELEASES),
            ofKeys("producers", STREAM).twice().then(PRODUCERS),
            ofKeys("tags").twice().then(TAG).proof(INVALIDATE),
            ofKeys("lock", STRING).first("SET $ ''").options("XX", "PXAT", FAR),
            ofKeys("created by HINCRBY", HASH).first("HINCRBY $ count 1").then(TTL),
            ofKeys("soft expiry", STRING).options("FRESH", "1"),
            ofKeys("provisional", STRING)
                    .prefix("shielded:")
                    .first("SHIELD ADD shielded:* WITHIN 600000")
                    .first("SET $ old")
                    .first("DEL $"),
            ofKeys("flags", STRING).first(FLAGS).options("KEEPFLAGS"),
            ofKeys("cas", STRING).then("MEMCACHED $ 'ms $ 0 MA E4711' ''"),
            ofKeys("database").twice().database(OTHER_DATABASE),
            ofKeys("whole database")
                    .twice()
                    .database(WHOLE_DATABASE)
                    .then(TTL, TAG)
                    .proof(INVALIDATE),
            ofKeys("invalidated meanwhile in a whole database", STRING)
                    .database(WHOLE_DATABASE)
                    .then(TAG)
                    .meanwhile(INVALIDATE),
            ofKeys("matched meanwhile in a whole database", STRING)
                    .database(WHOLE_DATABASE)
                    .meanwhile(MATCH),
            ofKeys("placement rule").twice().prefix(RULED).then(TTL, TAG).proof(INVALIDATE),
            ofKeys("matched and then written under a placement rule", STRING)
                    .prefix(RULED)
                    .meanwhile(MATCH, "SET $ later"),
            ofKeys("matched meanwhile under a placement rule", STRING)
                    .prefix(RULED)
                    .meanwhile(MATCH),
            ofKeys("all of a string", STRING)
                    .twice()
                    .first(FLAGS)
                    .options("KEEPFLAGS")
                    .then(TTL, TAG, STALE_WITH_CAS)
                    .proof(INVALIDATE),
            ofKeys("all of a hash", HASH).twice().then(FIELDS, TTL, TAG).proof(INVALIDATE),
            ofKeys("all of a stream", STREAM).twice().then(GROUPS, TTL, TAG).proof(INVALIDATE),
            ofKeys("tag that was invalidated earlier")
                    .first(INVALIDATE)
                    .then(TAG)
                    .proof(INVALIDATE),
            ofKeys("invalidated before").then(TAG, INVALIDATE),
            ofKeys("invalidated meanwhile").then(TAG).meanwhile(INVALIDATE),
            ofKeys("family of a tag", STRING).then(TAG_OF_FAMILY).proof(INVALIDATE_FAMILY),
            ofKeys("family invalidated meanwhile", HASH).then(TAG_OF_FAMILY).meanwhile(INVALIDATE_FAMILY),
            ofKeys("matched meanwhile").meanwhile(MATCH),
            ofKeys("matched and then written", STRING).meanwhile(MATCH, "SET $ later"),
            ofKeys("tagged meanwhile").meanwhile(TAG + "; " + TTL).proof(INVALIDATE),
            ofKeys("created meanwhile").createdMeanwhile().then(TTL, TAG).proof(INVALIDATE),
            ofKeys("deleted meanwhile").meanwhile("DEL $"),
            ofKeys("expired meanwhile").meanwhile("PEXPIRE $ 1"),
            ofKeys("field expired meanwhile", HASH).meanwhile("HPEXPIRE $ 1 FIELDS 1 e3"),
            ofKeys("entries read meanwhile", STREAM)
                    .then(GROUPS)
                    .meanwhile("XACK $ busy 5-1", "XREADGROUP GROUP idle di COUNT 2 STREAMS $ >"),
            ofKeys("entries released meanwhile", STREAM)
                    .then(GROUPS)
                    .meanwhile(RELEASES, "XCLAIM $ busy di 0 3-1 JUSTID", "XACKDEL $ busy DELREF IDS 1 4-1"),
            ofKeys("producers meanwhile", STREAM)
                    .then(PRODUCERS)
                    .meanwhile("XADD $ IDMP ann m2 * f 2", "XADD $ IDMPAUTO bob * f 3", "XADD $ IDMP ann m3 * f 4"),
            ofServers("function", CALL).then(library(1)),
            ofServers("function replaced meanwhile", CALL).then(library(1)).meanwhile(library(2)),
            ofServers("function deleted meanwhile", CALL).then(library(1)).meanwhile("FUNCTION DELETE %"),
            ofServers("shield's rule", RULES).then("SHIELD ADD %:* WITHIN 500 STRICT"),
            ofServers("shield's rule changed meanwhile", RULES)
                    .then("SHIELD ADD %:*")
                    .meanwhile("SHIELD ADD %:* WITHIN 2000"),
            ofServers("shield's rule without options", RULES).then("SHIELD ADD %:*"),
            ofServers("shield's rule removed meanwhile", RULES)
                    .then("SHIELD ADD %:*")
                    .meanwhile("SHIELD REMOVE %:*"),
            ofServers("index", "FT.INFO %").then(INDEX),
            ofServers("index replaced meanwhile", "FT.INFO %")
                    .then(INDEX)
                    .meanwhile("FT.DROPINDEX %", "FT.CREATE % PREFIX 1 %: SCHEMA n NUMERIC"),
            ofServers("index dropped meanwhile", "FT.INFO %").then(INDEX).meanwhile("FT.DROPINDEX %"),
            ofServers("user", "ACL GETUSER %").then(USER),
            ofServers("user changed meanwhile", "ACL GETUSER %").then(USER).meanwhile("ACL SETUSER % off +del"),
            ofServers("user deleted meanwhile", "ACL GETUSER %").then(USER).meanwhile("ACL DELUSER %"),
            ofServers("marks", "REGION FRESH 1000000000000 database:%")
                    .then(MARKS)
                    .proof("REGION MARKS database:%"));

    final String name;

    /** The families whose keys can have this attribute. Empty for an attribute of servers. */
    final Set<Family> families;

    /** Commands that show an attribute of servers. */
    final String reads;

    final List<String> first = new ArrayList<>();
    final List<String> options = new ArrayList<>();
    final List<String> then = new ArrayList<>();
    final List<String> meanwhile = new ArrayList<>();
    final List<String> proof = new ArrayList<>();
    String prefix = "";
    int database;
    boolean isCreatedMeanwhile;
    boolean isTwice;

    private Attribute(String name, Set<Family> families, String reads) {
        this.name = name;
        this.families = families;
        this.reads = reads;
    }

    private static Attribute ofKeys(String name) {
        return new Attribute(name, EnumSet.allOf(Family.class), "");
    }

    private static Attribute ofKeys(String name, Family only) {
        return new Attribute(name, EnumSet.of(only), "");
    }

    private static Attribute ofServers(String name, String reads) {
        return new Attribute(name, Set.of(), reads);
    }

    private static String library(int result) {
        return "FUNCTION LOAD REPLACE '#!lua name=%\nredis.register_function{function_name=\"f%\","
                + " callback=function() return " + result + " end, flags={\"no-writes\"}}'";
    }

    /** Adds a step before the value is created. */
    private Attribute first(String step) {
        first.add(step);
        return this;
    }

    /** Adds options to the SET that creates a string. */
    private Attribute options(String... words) {
        options.addAll(List.of(words));
        return this;
    }

    /** Adds steps after the value is created. */
    private Attribute then(String... steps) {
        then.addAll(List.of(steps));
        return this;
    }

    /** Adds steps while the path runs. They follow the type's edits. */
    private Attribute meanwhile(String... steps) {
        meanwhile.addAll(List.of(steps));
        return this;
    }

    /** Adds a step after the path that shows the attribute at the primary, such as by deleting the key. */
    private Attribute proof(String step) {
        proof.add(step);
        return this;
    }

    private Attribute prefix(String ofKey) {
        prefix = ofKey;
        return this;
    }

    private Attribute database(int number) {
        database = number;
        return this;
    }

    /** Gives each type two keys: one stays untouched while the path runs, and the other one is edited. */
    private Attribute twice() {
        isTwice = true;
        return this;
    }

    private Attribute createdMeanwhile() {
        isCreatedMeanwhile = true;
        return this;
    }
}
