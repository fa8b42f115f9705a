package dev.torc.peers;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks a large test that CI leaves to {@code ./torc test --all} and the nightly job, because it is a further variant
 * of a scenario that CI runs. Never use it for a regression test, or for a feature's only end-to-end test.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Large
@Tag("nightly")
public @interface Nightly {}
