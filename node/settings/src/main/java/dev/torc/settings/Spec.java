package dev.torc.settings;

/**
 * What all settings have: names, and who may change them when.
 *
 * @param alias an older name of the same setting, "" for none
 * @param meaning one line for the manual
 * @param immutable whether the value is fixed while the server runs
 * @param secured whether CONFIG SET needs {@code enable-protected-configs}
 * @param sensitive whether the value is a secret that logs must not show
 * @param hidden whether patterns of CONFIG GET leave the setting out
 * @param reread whether the value names files that are read again each time it is set, even to the same value
 */
record Spec(
        String name,
        String alias,
        Use use,
        String meaning,
        boolean immutable,
        boolean secured,
        boolean sensitive,
        boolean hidden,
        boolean reread) {

    static Spec used(String name, String meaning) {
        return new Spec(name, "", Use.USED, meaning, false, false, false, false, false);
    }

    static Spec own(String name, String meaning) {
        return new Spec(name, "", Use.OWN, meaning, false, false, false, false, false);
    }

    static Spec notNeeded(String name, String meaning) {
        return new Spec(name, "", Use.NOT_NEEDED, meaning, false, false, false, false, false);
    }

    static Spec newer(String name, String meaning) {
        return new Spec(name, "", Use.NEWER, meaning, false, false, false, false, false);
    }

    static Spec unsupported(String name, String meaning) {
        return new Spec(name, "", Use.UNSUPPORTED, meaning, false, false, false, false, false);
    }

    Spec alsoNamed(String older) {
        return new Spec(name, older, use, meaning, immutable, secured, sensitive, hidden, reread);
    }

    Spec asImmutable() {
        return new Spec(name, alias, use, meaning, true, secured, sensitive, hidden, reread);
    }

    Spec asSecured() {
        return new Spec(name, alias, use, meaning, immutable, true, sensitive, hidden, reread);
    }

    Spec asSensitive() {
        return new Spec(name, alias, use, meaning, immutable, secured, true, hidden, reread);
    }

    Spec asHidden() {
        return new Spec(name, alias, use, meaning, immutable, secured, sensitive, true, reread);
    }

    Spec asReread() {
        return new Spec(name, alias, use, meaning, immutable, secured, sensitive, hidden, true);
    }
}
