package dev.torc.peers;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Marks a test that costs too much time for each run of the suite. It runs with {@code -Dtorc.slow=true}. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@EnabledIfSystemProperty(named = "torc.slow", matches = "true", disabledReason = "slow; -Dtorc.slow=true runs it")
public @interface Slow {}
