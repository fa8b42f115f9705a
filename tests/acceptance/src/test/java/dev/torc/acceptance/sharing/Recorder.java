package dev.torc.acceptance.sharing;

import dev.torc.acceptance.sharing.probe.Probe;
import java.util.IdentityHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Turns the accesses of one event loop into {@link Footprint}s. Leaves out what the loop does by the clock. */
final class Recorder {
    /** Where an array has its length, which each access to an element reads. */
    private static final int LENGTH_OFFSET = 8;

    private final Layout layout = new Layout();

    /** For arrays and the JDK's objects, the field of Torc's that holds them. */
    private final Map<Object, String> holders = new IdentityHashMap<>();

    /** Names what the JDK's objects hold in turn, such as a map's nodes. */
    private String lastHolder = "";

    private Footprint footprint = new Footprint();
    private volatile int command;
    private boolean isInBackground;

    /** The recorder uses probed classes itself. */
    private boolean isRecording;

    /** Books the coming accesses for a command. */
    void playing(int number) {
        command = number;
    }

    /** Must run on the loop's thread. */
    Footprint endRound() {
        Footprint ended = footprint;
        footprint = new Footprint();
        holders.clear();
        return ended;
    }

    /** Takes the arguments of {@link Probe#report}, on the loop's thread. */
    void accessed(@Nullable Object target, long at, long length, Object site, int kind, boolean writes) {
        if (kind == Probe.BACKGROUND) {
            isInBackground = at == 1;
        } else if (!isRecording && !isInBackground) {
            isRecording = true;
            record(target, at, length, site, kind, writes);
            isRecording = false;
        }
    }

    private void record(@Nullable Object target, long at, long length, Object site, int kind, boolean writes) {
        if (kind == Probe.NATIVE) {
            for (long line = at & -Footprint.LINE; line < at + length; line += Footprint.LINE) {
                footprint.add(null, line, (String) site, command, writes);
            }
        } else if (kind == Probe.FIELD) {
            field(target, layout.member(site), writes);
        } else if (target == null) {
            return;
        } else if (kind == Probe.FOUND) {
            lastHolder = layout.member(site).name();
            holders.putIfAbsent(target, lastHolder);
        } else if (kind == Probe.OFFSET) {
            String name = isTorcs(target) ? Layout.nameOf(target.getClass()) + ".monitor" : holderOf(target);
            footprint.add(target, at, name, command, writes);
        } else if (target.getClass().isArray()) {
            elements(target, at, length, writes);
        } else {
            field(target, layout.member(site), writes);
        }
    }

    private void field(@Nullable Object target, Layout.Member member, boolean writes) {
        if (!member.isConstant()) {
            String name = target == null || isTorcs(target) ? member.name() : holderOf(target);
            footprint.add(target == null ? member.holder() : target, member.offset(), name, command, writes);
        }
    }

    private void elements(Object array, long first, long count, boolean writes) {
        Layout.Elements elements = layout.elements(array);
        String name = holderOf(array);
        footprint.add(array, LENGTH_OFFSET, name, command, false);
        long begin = elements.base() + first * elements.scale();
        for (long word = begin & -8; word < begin + count * elements.scale(); word += 8) {
            footprint.add(array, word, name, command, writes);
        }
    }

    private String holderOf(Object object) {
        return holders.computeIfAbsent(object, _ -> lastHolder);
    }

    private static boolean isTorcs(Object object) {
        return object.getClass().getClassLoader() != null && !object.getClass().isArray();
    }
}
