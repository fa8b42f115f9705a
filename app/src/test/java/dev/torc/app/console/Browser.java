package dev.torc.app.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.console.http.JsonReader;
import dev.torc.peers.Programs;
import dev.torc.terminal.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Debian's Chromium without a window, driven by the DevTools protocol. Problems that the page logs fail the test. */
public final class Browser implements AutoCloseable {
    /** Enough for a machine that does much else. */
    private static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("torc.patience", 120));

    private final HttpClient http = HttpClient.newHttpClient();
    private final Process process;
    private final WebSocket socket;
    private final AtomicInteger lastId = new AtomicInteger();
    private final AtomicInteger questions = new AtomicInteger();
    private final Map<Integer, CompletableFuture<Map<?, ?>>> waiting = new ConcurrentHashMap<>();
    private final List<String> problems = new CopyOnWriteArrayList<>();

    /** Starts Chromium, or skips the test where it is not installed. */
    public Browser(Path profile, String... flags) throws Exception {
        Path program = Stream.of("/usr/bin/chromium", "/usr/bin/chromium-browser", "/usr/bin/google-chrome")
                .map(Path::of)
                .filter(Files::isExecutable)
                .findFirst()
                .orElse(null);
        Programs.require(program != null, "chromium is not installed (Debian's package chromium)");
        Files.createDirectories(profile);
        List<String> line = new ArrayList<>(List.of(
                String.valueOf(program),
                "--headless=new",
                "--no-sandbox",
                "--disable-gpu",
                "--disable-dev-shm-usage",
                "--window-size=1400,900",
                "--remote-debugging-port=0",
                "--user-data-dir=" + profile,
                "about:blank"));
        line.addAll(List.of(flags));
        process = new ProcessBuilder(line)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        Path port = profile.resolve("DevToolsActivePort");
        await().atMost(PATIENCE)
                .until(() -> Files.exists(port) && !Files.readAllLines(port).isEmpty());
        URI pages = URI.create("http://127.0.0.1:" + Files.readAllLines(port).getFirst() + "/json");
        String found =
                await().atMost(PATIENCE).ignoreExceptions().until(() -> page(pages), address -> !address.isEmpty());
        socket = http.newWebSocketBuilder()
                .buildAsync(URI.create(found), new Messages())
                .join();
        send("Runtime.enable", Map.of());
        send("Log.enable", Map.of());
        send("Page.enable", Map.of());
        send("Performance.enable", Map.of());
    }

    private String page(URI pages) throws Exception {
        String reply = http.send(HttpRequest.newBuilder(pages).build(), BodyHandlers.ofString())
                .body();
        if (JsonReader.read(reply) instanceof List<?> list) {
            for (Object item : list) {
                if (item instanceof Map<?, ?> page && "page".equals(page.get("type"))) {
                    return String.valueOf(page.get("webSocketDebuggerUrl"));
                }
            }
        }
        return "";
    }

    private final class Messages implements WebSocket.Listener {
        private final StringBuilder text = new StringBuilder();

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence data, boolean last) {
            text.append(data);
            if (last) {
                try {
                    received((Map<?, ?>) JsonReader.read(text.toString()));
                } catch (IOException e) {
                    problems.add(String.valueOf(e.getMessage()));
                }
                text.setLength(0);
            }
            from.request(1);
            return null;
        }
    }

    private void received(@Nullable Map<?, ?> message) {
        if (message == null) {
            return;
        }
        if (message.get("id") instanceof Long id) {
            CompletableFuture<Map<?, ?>> reply = waiting.remove(id.intValue());
            if (reply != null) {
                reply.complete(message);
            }
        } else if ("Page.javascriptDialogOpening".equals(message.get("method"))) {
            questions.incrementAndGet();
            post(lastId.incrementAndGet(), "Page.handleJavaScriptDialog", Map.of("accept", true));
        } else if ("Runtime.exceptionThrown".equals(message.get("method"))) {
            problems.add(String.valueOf(message.get("params")));
        }
    }

    /** Sends a command of the DevTools protocol, and returns its result. */
    public Map<?, ?> send(String method, Map<String, ?> parameters) throws Exception {
        int id = lastId.incrementAndGet();
        CompletableFuture<Map<?, ?>> reply = new CompletableFuture<>();
        waiting.put(id, reply);
        post(id, method, parameters);
        Map<?, ?> answer = reply.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        assertThat(answer.get("error")).as(method).isNull();
        return answer.get("result") instanceof Map<?, ?> result ? result : Map.of();
    }

    private synchronized void post(int id, String method, Map<String, ?> parameters) {
        Json message = new Json().put("id", id).put("method", method).put("params", parameters);
        socket.sendText(message.toString(), true).join();
    }

    /** Returns how often the browser has asked before leaving a page. The answer is always yes. */
    public int questions() {
        return questions.get();
    }

    /** Returns the texts of all elements that match, with | between them. */
    public String texts(String selector) throws Exception {
        return String.valueOf(evaluate(
                "[...document.querySelectorAll(" + quoted(selector) + ")].map(one => one.textContent).join('|')"));
    }

    /** Waits until the {@link #texts} contain a text. */
    public void awaitText(String selector, String text) {
        await().atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50))
                .untilAsserted(() -> assertThat(texts(selector))
                        .as("%s in a page with: %s", selector, texts("main, #toasts"))
                        .contains(text));
    }

    /** Presses and releases the mouse on an element, as the first or second click of a double click. */
    public void mouse(String selector, int clickCount) throws Exception {
        List<?> place =
                (List<?>) Objects.requireNonNull(evaluate("(box => [box.x + box.width / 2, box.y + box.height / 2])"
                        + "(document.querySelector(" + quoted(selector) + ").getBoundingClientRect())"));
        for (String type : List.of("mousePressed", "mouseReleased")) {
            send(
                    "Input.dispatchMouseEvent",
                    Map.of(
                            "type",
                            type,
                            "x",
                            place.get(0),
                            "y",
                            place.get(1),
                            "button",
                            "left",
                            "clickCount",
                            clickCount));
        }
    }

    public void open(String url) throws Exception {
        send("Page.navigate", Map.of("url", url));
    }

    /** Evaluates an expression in the page. */
    public @Nullable Object evaluate(String expression) throws Exception {
        Map<?, ?> result =
                send("Runtime.evaluate", Map.of("expression", expression, "awaitPromise", true, "returnByValue", true));
        assertThat(result.get("exceptionDetails")).as(expression).isNull();
        return result.get("result") instanceof Map<?, ?> value ? value.get("value") : null;
    }

    /** Waits until an expression is true. */
    public void until(String expression) {
        await(expression)
                .atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50))
                .until(() -> Boolean.TRUE.equals(evaluate("Boolean(" + expression + ")")));
    }

    /** Waits for an element, and clicks it. */
    public void click(String selector) throws Exception {
        clickFound("document.querySelector(" + quoted(selector) + ")");
    }

    /** Finds and clicks in one step, because the page may replace the element between two steps. */
    private void clickFound(String element) {
        until("(found => found && (found.click(), true))(" + element + ")");
    }

    /** Clicks the button with this text, and waits for it before. */
    public void press(String text) throws Exception {
        String button =
                "[...document.querySelectorAll('button')].findLast(b => b.textContent.trim() === " + quoted(text) + ")";
        clickFound(button);
    }

    /** Types into a field as a user does, in place of what it holds. */
    public void type(String selector, String text) throws Exception {
        until("document.querySelector(" + quoted(selector) + ")");
        evaluate("(() => { const field = document.querySelector(" + quoted(selector) + ");"
                + " field.focus(); field.select(); })()");
        send("Input.insertText", Map.of("text", text));
    }

    /** Presses a key such as Enter or Tab. */
    public void key(String name, int code) throws Exception {
        for (String type : List.of("keyDown", "keyUp")) {
            send(
                    "Input.dispatchKeyEvent",
                    Map.of(
                            "type", type,
                            "key", name,
                            "code", name,
                            "windowsVirtualKeyCode", code,
                            "text", name.equals("Enter") && type.equals("keyDown") ? "\r" : ""));
        }
    }

    public void resize(int width, int height) throws Exception {
        send(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    }

    /** Returns what the window shows, as PNG. */
    public byte[] screenshot() throws Exception {
        return Base64.getDecoder()
                .decode(String.valueOf(send("Page.captureScreenshot", Map.of()).get("data")));
    }

    public static String quoted(String text) {
        String json = new Json().put("t", text).toString();
        return json.substring("{\"t\":".length(), json.length() - 1);
    }

    /** Returns what the page threw. */
    public List<String> problems() {
        return problems;
    }

    @Override
    public void close() throws IOException {
        socket.abort();
        List<ProcessHandle> children = process.descendants().toList();
        process.destroy();
        try {
            if (!process.waitFor(20, TimeUnit.SECONDS)) {
                process.destroyForcibly().waitFor();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        // A child that outlives Chromium would write into the profile while the test deletes it.
        children.forEach(ProcessHandle::destroyForcibly);
        http.close();
    }
}
