package dev.torc.testing;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Starts a server or a cluster for a Spring test, and points {@code spring.data.redis.*} and {@code torc.uris} at it.
 * The application's own connection properties are hidden. The {@link TestServer} or {@link TestCluster} is a bean, and
 * lives as long as the cached application context.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface WithTorc {
    /** Settings of a single server, as on its command line: {@code {"--maxmemory", "10mb"}}. */
    String[] value() default {};

    /** The number of shards in a cluster, or 0 for a single server. */
    int shards() default 0;

    /** The number of replicas per shard. */
    int replicas() default 0;

    /**
     * Whether each test finds the server as the application's startup left it. If not, tests that share a context share
     * its data.
     */
    boolean reset() default true;
}
