package dev.torc.peers;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Marks a test of a feature that only Linux has. {@code TORC_PORTABLE=true} skips it there too. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux has this feature")
@DisabledIfEnvironmentVariable(
        named = "TORC_PORTABLE",
        matches = "true",
        disabledReason = "only Linux has this feature")
public @interface OnLinux {}
