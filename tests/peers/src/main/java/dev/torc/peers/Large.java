package dev.torc.peers;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks a test that needs a program beyond the JDK, or takes many seconds. {@code ./torc test} and Maven leave it out
 * unless it is named, and {@code ./torc test --large} runs it.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("large")
public @interface Large {}
