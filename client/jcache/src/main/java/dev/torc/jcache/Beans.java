package dev.torc.jcache;

import java.lang.management.ManagementFactory;
import javax.cache.Cache;
import javax.cache.CacheException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/** Shows a cache in JMX, under the names that the specification gives. */
final class Beans {
    static final String CONFIGURATION = "CacheConfiguration";
    static final String STATISTICS = "CacheStatistics";

    private Beans() {}

    static void show(Cache<?, ?> cache, String type, Object bean, boolean isShown) {
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        try {
            ObjectName name = name(cache, type);
            if (isShown && !server.isRegistered(name)) {
                server.registerMBean(bean, name);
            } else if (!isShown && server.isRegistered(name)) {
                server.unregisterMBean(name);
            }
        } catch (JMException e) {
            String problem = isShown ? "Cannot register with JMX: cache " : "JMX keeps the cache ";
            throw new CacheException(problem + cache.getName() + ": " + e.getMessage(), e);
        }
    }

    private static ObjectName name(Cache<?, ?> cache, String type) throws JMException {
        return new ObjectName("javax.cache:type=" + type + ",CacheManager="
                + safe(cache.getCacheManager().getURI().toString()) + ",Cache=" + safe(cache.getName()));
    }

    private static String safe(String text) {
        return text.replaceAll("[,:=\n]", ".");
    }
}
