package dev.torc.app.process;

import dev.torc.memory.NativeCall;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

/**
 * Handles signals. A shutdown hook cannot tell them apart, nor keep the process alive. Java has only
 * {@code sun.misc.Signal} for this. It is called by reflection, since the compiler warns about it and warnings fail the
 * build.
 */
public final class Signals {
    private static final int SIGHUP = 1;

    private static final Map<String, Runnable> ACTIONS = new ConcurrentHashMap<>();
    private static final Set<String> IGNORED = ConcurrentHashMap.newKeySet();

    private Signals() {}

    /** Ignores a signal, even if a handler is set later. */
    static void ignore(String name) {
        on(name, () -> {});
        IGNORED.add(name);
    }

    /** Acts as if the process had received a signal, even one that nohup has blocked. */
    static void raise(String name) {
        Thread.ofPlatform()
                .daemon()
                .start(ACTIONS.getOrDefault(name, () -> Runtime.getRuntime().exit(1)));
    }

    /** Handles SIGHUP even under nohup. The action must therefore not end the process. */
    static void onHangup(Runnable action) {
        if (!IGNORED.contains("HUP")) {
            // The JVM does not replace SIG_IGN. Unlike SIG_DFL, a harmless function cannot kill the process meanwhile.
            long harmless = NativeCall.function("getpid").address();
            NativeCall.callWithoutErrno(NativeCall.function("signal"), SIGHUP, harmless, 0, 0, 0);
            on("HUP", action);
        }
    }

    /** Returns a latch that opens when the process gets one of these signals. */
    public static CountDownLatch latch(String... names) {
        CountDownLatch latch = new CountDownLatch(1);
        for (String name : names) {
            on(name, latch::countDown);
        }
        return latch;
    }

    /** Runs an action on a new thread whenever the process gets the signal, for example {@code TERM} or {@code INT}. */
    public static void on(String name, Runnable action) {
        if (IGNORED.contains(name)) {
            return;
        }
        ACTIONS.put(name, action);
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            InvocationHandler run = (_, _, _) -> {
                action.run();
                return null;
            };
            Object proxy = Proxy.newProxyInstance(Signals.class.getClassLoader(), new Class<?>[] {handler}, run);
            signal.getMethod("handle", signal, handler)
                    .invoke(null, signal.getConstructor(String.class).newInstance(name), proxy);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("signal " + name + " cannot be handled", e);
        }
    }
}
