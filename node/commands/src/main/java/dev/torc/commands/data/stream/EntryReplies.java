package dev.torc.commands.data.stream;

import dev.torc.protocol.reply.Reply;
import dev.torc.values.stream.Entry;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamId;

/** Writes entries as replies: an array of the id and an array of names and values. */
final class EntryReplies {
    private EntryReplies() {}

    static void id(Reply to, StreamId id) {
        to.bulkIntegers(id.ms(), id.seq());
    }

    static void entry(Reply to, Entry entry) {
        to.array(2);
        idAndFields(to, entry);
    }

    static void idAndFields(Reply to, Entry entry) {
        id(to, entry.id());
        to.array(2L * entry.fields());
        while (entry.next()) {
            to.bulk(entry.name(), entry.nameLength());
            to.bulk(entry.value(), entry.valueLength());
        }
    }

    /** Writes the entry with this id, which must exist. */
    static void entry(Reply to, Stream stream, StreamId id) {
        entry(to, stream.entry(stream.from(id)));
    }

    /** Writes a name and its value for XINFO. */
    static void field(Reply to, String name, StreamId value) {
        to.bulk(name);
        id(to, value);
    }
}
