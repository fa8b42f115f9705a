package dev.torc.values.json;

import dev.torc.values.opaque.OpaqueBytes;
import java.util.BitSet;

/** Checks a whole document. It reads all with a {@link Cursor}, and adds the rules that no reader depends on. */
final class DocumentCheck {
    private final Document document;
    private final OpaqueBytes value;

    /** The bytes that belong to the root, to a page or to a table. */
    private final BitSet taken = new BitSet();

    /** The group of the last leaf of the object whose pages are being checked, and that group's members so far. */
    private int group;

    private int groupMembers;

    DocumentCheck(Document document) {
        this.document = document;
        this.value = document.value();
    }

    void run() {
        long root = document.root();
        int end = Format.end(value, Format.ROOT);
        long live = Format.ROOT + document.bytes(root);
        long garbageMax = Format.isPaged(Format.tag(root)) ? live / 2 : 0;
        if (live > JsonParser.LOADED_MAX || value.length() - live > garbageMax) {
            throw Format.damaged("length of a document", value.length(), "one that fits its root");
        }
        take(0, end);
        check(root);
    }

    private void take(int offset, int bytes) {
        value.address(offset, bytes);
        if (!taken.get(offset, offset + bytes).isEmpty()) {
            throw Format.damaged("page", offset, "one that overlaps no other");
        }
        taken.set(offset, offset + bytes);
    }

    private void check(long node) {
        JsonKind kind = document.kind(node);
        if (Format.isPaged(Format.tag(node))) {
            checkTree(Format.payload(node), kind);
        }
        switch (kind) {
            case NULL, BOOLEAN, INTEGER -> {}
            case REAL -> document.real(node);
            case STRING -> checkText(document.string(node), node);
            case ARRAY, OBJECT -> checkChildren(node, kind);
        }
    }

    private static void checkText(byte[] text, long node) {
        if (!Words.isUtf8(text)) {
            throw Format.damaged("string", Format.payload(node), "UTF-8");
        }
    }

    private void checkChildren(long container, JsonKind kind) {
        for (Cursor children = new Cursor().open(value, container); children.hasNext(); ) {
            long child = children.next();
            if (kind == JsonKind.OBJECT) {
                byte[] name = children.text();
                checkText(name, child);
                if (document.indexOf(container, name) != children.index() - 1) {
                    throw Format.damaged("member", Format.payload(child), "the one that its name finds");
                }
            }
            check(child);
        }
    }

    private void checkTree(int payload, JsonKind kind) {
        group = 0;
        groupMembers = 0;
        checkPage(Pages.rootEntry(payload), Pages.height(value, payload), kind);
        if (kind == JsonKind.OBJECT) {
            int bytes = NameTable.bytes(value, payload);
            take(value.getInt(payload + NameTable.TABLE), bytes);
            int added = value.getInt(payload + NameTable.ADDED);
            if (added < (long) group * NameTable.GROUP_MEMBERS + groupMembers || added > NameTable.capacity(bytes)) {
                throw Format.damaged("members ever added", added, "a number that fits the groups and the table");
            }
        }
    }

    private void checkPage(int entry, int height, JsonKind kind) {
        int page = height == 0 ? Pages.page(value, entry) : Pages.branch(value, entry);
        int end = Pages.end(value, page);
        int room = value.getInt(page);
        if (room < end - page) {
            throw Format.damaged("room of a page", room, "at least its length");
        }
        take(page, room);
        if (height > 0) {
            for (int at = page + Pages.HEAD_BYTES; at < end; at += Pages.ENTRY_BYTES) {
                checkPage(at, height - 1, kind);
            }
        } else if (kind == JsonKind.OBJECT) {
            int next = value.getInt(entry + Pages.GROUP);
            groupMembers = (next == group ? groupMembers : 0) + Pages.count(value, entry);
            if (next < group || groupMembers > NameTable.GROUP_MEMBERS) {
                throw Format.damaged("group", next, "ascending groups of " + NameTable.GROUP_MEMBERS + " at most");
            }
            group = next;
        }
    }
}
