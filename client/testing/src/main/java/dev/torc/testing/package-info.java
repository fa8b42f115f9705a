/**
 * A Torc server for tests: {@link dev.torc.testing.TorcExtension} for JUnit, {@link dev.torc.testing.WithTorc} for
 * Spring Boot, {@link dev.torc.testing.TestServer} for everything else.
 */
@NullMarked
package dev.torc.testing;

import org.jspecify.annotations.NullMarked;
