package dev.torc.jcache;

import dev.torc.testing.TestServer;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * Starts a server for the specification's own tests, which know nothing of servers: the provider finds it by its
 * default address.
 */
public final class ServerForSpecification implements LauncherSessionListener {
    private TestServer server;

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        server = TestServer.start();
        System.setProperty(TorcCachingProvider.URI_PROPERTY, server.uri());
        // The defaults are too short for a busy machine.
        System.setProperty("torc.jcache.timeout-ms", "60000");
        System.setProperty("torc.jcache.connect-timeout-ms", "60000");
        // By default the kit's servers listen on a public address, and any connection to them fails the current test.
        System.setProperty("org.jsr107.tck.support.server.address", "127.0.0.1");
        // The tests ask here what unwrap is to return.
        System.setProperty("javax.cache.Cache", TorcCache.class.getName());
        System.setProperty("javax.cache.Cache.Entry", Pair.class.getName());
        System.setProperty("javax.cache.CacheManager", TorcCacheManager.class.getName());
        System.setProperty(Stores.CLASSES_PROPERTY, "domain.,org.jsr107.");
    }

    @Override
    public void launcherSessionClosed(LauncherSession session) {
        server.close();
    }
}
