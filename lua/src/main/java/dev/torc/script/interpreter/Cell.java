package dev.torc.script.interpreter;

import org.jspecify.annotations.Nullable;

/** A variable that inner functions use, and that may outlive the call that declared it. */
final class Cell {
    @Nullable Object value;

    Cell(@Nullable Object value) {
        this.value = value;
    }
}
