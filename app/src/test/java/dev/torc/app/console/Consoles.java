package dev.torc.app.console;

import dev.torc.app.cluster.ConsoleControl;
import dev.torc.console.Console;
import dev.torc.console.ConsoleServer;
import dev.torc.console.users.Trusted;
import dev.torc.nodes.Cluster;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** Starts consoles in the test's JVM, and opens their pages. */
public final class Consoles {
    private static final AtomicInteger OPENED = new AtomicInteger();

    private Consoles() {}

    /** Starts a console that has no login of its own. */
    public static ConsoleServer of(String server) throws IOException {
        return new ConsoleServer(
                "127.0.0.1",
                0,
                new Console(new Console.Options(
                        Cluster.at(server),
                        Set.of(),
                        false,
                        () -> Trusted.THIS_MACHINE,
                        "",
                        ConsoleControl::open,
                        "")));
    }

    public static String url(ConsoleServer console) {
        return "http://127.0.0.1:" + console.port() + "/";
    }

    /** Loads a page from scratch, and waits for an element. */
    public static void open(Browser browser, String url, String place, String awaited) throws Exception {
        String query = "?" + OPENED.incrementAndGet();
        browser.open(url + query + "#/" + place);
        browser.until("location.search === '" + query + "' && document.querySelector(" + Browser.quoted(awaited) + ")");
    }

    /** Fills in the login form, and waits until it has gone. */
    public static void logIn(Browser browser, String user, String password) throws Exception {
        browser.type("input[name=user]", user);
        browser.type("input[name=password]", password);
        browser.press("Log in");
        browser.until("document.querySelector('nav')");
    }
}
