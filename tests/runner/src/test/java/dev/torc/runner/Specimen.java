package dev.torc.runner;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests with every outcome, for {@link RunnerTest}. The class's name keeps them out of ordinary runs. */
class Specimen {
    @Test
    void passes() {
        System.out.println("chatter");
    }

    @Test
    void fails() {
        throw new AssertionError("the reason");
    }

    @Test
    void skips() {
        Assumptions.abort("a program is missing");
    }

    @Test
    @Tag("large")
    @Tag("nightly")
    void exits() {
        Runtime.getRuntime().halt(0);
    }
}
