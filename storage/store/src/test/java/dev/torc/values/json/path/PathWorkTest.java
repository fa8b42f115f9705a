package dev.torc.values.json.path;

import static dev.torc.values.json.path.Documents.path;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.peers.Large;
import dev.torc.values.json.Document;
import dev.torc.values.json.JsonException;
import dev.torc.values.json.Nodes;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Counts what paths read of a document, and holds their limits. */
class PathWorkTest {
    private static final Documents DOCUMENTS = new Documents();
    private static final String DEEPEST = "[".repeat(Document.DEPTH_MAX) + "]".repeat(Document.DEPTH_MAX);

    private long reads;

    @AfterAll
    static void close() {
        DOCUMENTS.close();
    }

    private static String list(int size, IntFunction<String> child) {
        return IntStream.range(0, size).mapToObj(child).collect(joining(","));
    }

    /** Counts the calls of a document's methods, and the children that it passes to visitors. */
    private long reads(String path, int size) {
        Nodes document = DOCUMENTS.parse("{\"users\":{" + list(size, i -> "\"u" + i + "\":" + i) + "},\"items\":["
                + list(size, i -> "{\"n\":" + i + "}") + "]}");
        Object counted = Proxy.newProxyInstance(
                Nodes.class.getClassLoader(), new Class<?>[] {Nodes.class}, (_, method, arguments) -> {
                    reads++;
                    if (method.getName().equals("forEach") && arguments[2] instanceof Nodes.Visitor visitor) {
                        arguments[2] = (Nodes.Visitor) (index, child) -> {
                            reads++;
                            return visitor.visit(index, child);
                        };
                    }
                    return method.invoke(document, arguments);
                });
        reads = 0;
        assertThat(path(path).find((Nodes) counted)).as(path).isNotEmpty();
        return reads;
    }

    @Test
    void namesAndIndexesReadNoOtherChildren() {
        for (String path : List.of("$.users.u7", "items[-1].n", "$.items[3,5]", "$.items[-2:]", "$[?@.*]")) {
            assertThat(reads(path, 500)).as(path).isEqualTo(reads(path, 10)).isLessThan(20);
        }
    }

    @Test
    void descentsAndFiltersReadInStepWithTheDocument() {
        for (String path : List.of("$..*", "$..[?@.n>5]", "$..[?count($..[?count($..*)>1])>1]")) {
            assertThat(reads(path, 500)).as(path).isLessThan(11 * reads(path, 50));
        }
    }

    @Large
    @Test
    void pathThatMultipliesItsWorkIsStoppedAtTheBase() {
        refused("$..*..*..*..*..*.x", DEEPEST, "too much work (expected: at most 400");
    }

    @Large
    @Test
    void eachKindOfWorkIsCounted() {
        String numbers = "[" + list(5_000, Integer::toString) + "]";
        String strings = "{\"s\":\"" + "a".repeat(100_000) + "\",\"n\":" + numbers + "}";
        refused("$..[?@..[?@..[?@..[?@..x]]]]", DEEPEST, "too much work");
        refused("$[?$.*==-1]", numbers, "too much work");
        refused("$[?$!=$]", numbers, "too much work");
        refused("$[?" + "@<0||".repeat(5_000) + "@<0]", numbers, "too much work");
        refused("$.n[?$.s==@]", strings, "too much work");
        refused("$.n[?$.s=~'b']", strings, "too much work");
        refused("$[?@=~'a{9000}b']", strings, "too much work");
        refused("$[?@=~@]", "[" + list(1_000, i -> "\"a{40000}" + i + "\"") + "]", "too much work");
    }

    @Large
    @Test
    void budgetGrowsWithTheDocumentButResultsDoNot() {
        int size = (int) Budget.BASE_STEPS;
        Document document = DOCUMENTS.parse("[" + "0,".repeat(size) + "7]");
        assertThat(path("$..[?@>1 && @<9 || @==-1]").find(document)).hasSize(1);
        assertThat(path("$[:" + JsonPath.RESULTS_MAX + "]").find(document).size())
                .isEqualTo(JsonPath.RESULTS_MAX);
        for (String path : List.of("$..*", "$[?$.*==1]")) {
            assertThatThrownBy(() -> path(path).find(document)).hasMessageContaining("too many values");
        }
    }

    @Large
    @Test
    void containersAboveResultsCountAsResults() {
        refused("$[" + list(20_000, _ -> "0") + "]" + "[0]".repeat(110), DEEPEST, "too many values");
    }

    @Test
    void longAndDeepPathsAreRefused() {
        assertThat(path("a".repeat(JsonPath.LENGTH_MAX)).isSingular()).isTrue();
        refused("a".repeat(JsonPath.LENGTH_MAX + 1), "1", "path of 65537 bytes");
        for (String opening : List.of("(", "!", "@[?", "length(")) {
            refused("$[?" + opening.repeat(5_000), "1", "nested too deeply");
        }
    }

    @Test
    void deepestPathOnDeepestDocumentLeavesAQuarterOfAServersStack() throws Exception {
        int nesting = JsonPath.NESTING_MAX;
        String regex =
                "(".repeat(nesting) + "[" + "ж".repeat(CharacterClass.LENGTH_MAX - 2) + "]" + ")*".repeat(nesting);
        String text = "$" + "[*]".repeat(Document.DEPTH_MAX - nesting - 1) + "[?@".repeat(nesting) + "[0]=~'" + regex
                + "'" + "]".repeat(nesting);
        Document document = DOCUMENTS.parse(DEEPEST.replace("[]", "[\"a\"]"));
        FutureTask<Integer> found =
                new FutureTask<>(() -> path(text).find(document).size());
        Thread.ofPlatform().stackSize(384 * 1024).start(found);
        assertThat(found.get()).isEqualTo(1);
    }

    private static void refused(String path, String json, String reason) {
        Document document = DOCUMENTS.parse(json);
        assertThatThrownBy(() -> path(path).find(document), "%.40s", path)
                .isInstanceOf(JsonException.class)
                .hasMessageContaining(reason);
    }
}
