package dev.torc.script.formats;

import dev.torc.script.value.Shared;
import java.util.Arrays;

/** The settings of a library {@code cjson}. They last from script to script. Each {@code cjson.new()} has its own. */
public final class JsonSettings implements Shared<JsonSettings.View> {
    private static final int[] INITIAL =
            Arrays.stream(JsonSetting.values()).mapToInt(each -> each.initial).toArray();

    /** The settings as one script sees them. */
    public static final class View {
        private int[] values;

        /** One bit for each setting that the script has set. */
        private int changed;

        private View(int[] values) {
            this.values = values;
        }

        int get(JsonSetting setting) {
            return values[place(setting)];
        }

        boolean isOn(JsonSetting setting) {
            return get(setting) != 0;
        }

        void set(JsonSetting setting, int value) {
            values = changed == 0 ? values.clone() : values;
            values[place(setting)] = value;
            changed |= 1 << place(setting);
        }

        @SuppressWarnings("EnumOrdinal") // the numbers never leave this class
        private static int place(JsonSetting setting) {
            return setting.ordinal();
        }
    }

    /** The array is replaced, never changed. */
    private volatile int[] values = INITIAL;

    @Override
    public View open() {
        return new View(values);
    }

    @Override
    public void close(View view) {
        if (view.changed != 0 && !Arrays.equals(view.values, values)) {
            take(view);
        }
    }

    private synchronized void take(View view) {
        int[] before = values;
        int[] next = new int[before.length];
        Arrays.setAll(next, i -> (view.changed >> i & 1) != 0 ? view.values[i] : before[i]);
        values = next;
    }

    /** Gives all settings their first values again. */
    public synchronized void reset() {
        values = INITIAL;
    }
}
