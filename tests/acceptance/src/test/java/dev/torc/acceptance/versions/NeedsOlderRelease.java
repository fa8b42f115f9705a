package dev.torc.acceptance.versions;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Marks a test that starts a release before the last one. Building those takes minutes, so CI leaves it out. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@EnabledIfSystemProperty(
        named = "torc.upgrades",
        matches = "all",
        disabledReason = "only './torc test --all' starts the releases before the last one")
@interface NeedsOlderRelease {}
