package dev.torc.settings;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Settings of one concern, a chapter of the manual. Subclasses declare one field for each setting, with the methods
 * below.
 */
public abstract class SettingGroup {
    static final long INT_MAX = Integer.MAX_VALUE;
    static final long LONG_MAX = Long.MAX_VALUE;
    static final long KB = 1L << 10;
    static final long MB = 1L << 20;
    static final long GB = 1L << 30;
    static final int LARGEST_PORT = 65535;

    private final String title;
    private final List<Setting<?>> settings = new ArrayList<>();

    SettingGroup(String title) {
        this.title = title;
    }

    public final String title() {
        return title;
    }

    /** Returns the settings in the order in which they are declared. */
    public final List<Setting<?>> settings() {
        return Collections.unmodifiableList(settings);
    }

    final <S extends Setting<?>> S add(S setting) {
        settings.add(setting);
        return setting;
    }

    final BooleanSetting flag(Spec spec, boolean defaultValue) {
        return add(new BooleanSetting(spec, defaultValue));
    }

    final NumberSetting number(Spec spec, long defaultValue, long least, long most) {
        return add(new NumberSetting(spec, NumberSetting.Form.INTEGER, defaultValue, least, most));
    }

    /** Declares a number from 0 to the largest int. */
    final NumberSetting count(Spec spec, long defaultValue) {
        return number(spec, defaultValue, 0, INT_MAX);
    }

    /** Declares a number from 0 to the largest long. */
    final NumberSetting longCount(Spec spec, long defaultValue) {
        return number(spec, defaultValue, 0, LONG_MAX);
    }

    final NumberSetting port(Spec spec, long defaultValue) {
        return number(spec, defaultValue, 0, LARGEST_PORT);
    }

    final NumberSetting memory(Spec spec, long defaultValue) {
        return memory(spec, defaultValue, 0, LONG_MAX);
    }

    final NumberSetting memory(Spec spec, long defaultValue, long least, long most) {
        return add(new NumberSetting(spec, NumberSetting.Form.MEMORY, defaultValue, least, most));
    }

    /** Declares a number of bytes that may have a unit, and is shown without one. */
    final NumberSetting bytes(Spec spec, long defaultValue, long least, long most) {
        return add(new NumberSetting(spec, NumberSetting.Form.MEMORY_OR_INTEGER, defaultValue, least, most));
    }

    final ChoiceSetting choice(Spec spec, String defaultValue, String... choices) {
        return add(new ChoiceSetting(spec, false, defaultValue, choices));
    }

    /** Declares a text that is unset by default and by the empty text. */
    final TextSetting text(Spec spec) {
        return text(spec, TextSetting.Rule.ANY);
    }

    final TextSetting text(Spec spec, TextSetting.Rule rule) {
        return add(new TextSetting(spec, "", rule, true));
    }

    /** Declares a text for which the empty text is a value like any other, unless the rule forbids it. */
    final TextSetting text(Spec spec, String defaultValue, TextSetting.Rule rule) {
        return add(new TextSetting(spec, defaultValue, rule, false));
    }
}
