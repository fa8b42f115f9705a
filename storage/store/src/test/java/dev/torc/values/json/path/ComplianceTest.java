package dev.torc.values.json.path;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.torc.peers.Large;
import dev.torc.values.json.JsonException;
import dev.torc.values.json.Nodes;
import dev.torc.values.json.Place;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

/**
 * Plays the JSONPath Compliance Test Suite for RFC 9535. {@code TORC_JSONPATH_CASES} names its {@code cts.json}, packed
 * by gzip.
 */
@Large
class ComplianceTest {
    /** Each rule of Redis's that differs from the RFC, with a pattern for the names of the cases that it overrules. */
    private static final Map<String, String> REDIS_WINS = Map.of(
            "a path without $ at its start has the older form",
            "basic, no leading whitespace",
            "blanks may end a path, and follow a dot",
            "basic, no trailing whitespace|whitespace, selectors, .* between (dot|recursive descent) and name",
            "a name may begin with a digit",
            "basic, name shorthand, number",
            "a name in quotes may have control characters",
            "name selector, .* quotes, embedded U\\+00[01].",
            "a comparison holds if any selected value satisfies it",
            "filter, (relative |absolute )?non-singular query.*",
            "a missing value equals no other",
            "filter, equals, (absent from index .*|special nothing|empty node list and .*)",
            "an index may be any integer of 64 bits, and -0",
            "(index|slice) selector, (.*, )?(min exact.* - 1|max exact.* \\+ 1|-0)");

    @Test
    void followsTheRfcUnlessRedisDiffers() throws IOException {
        String file = System.getenv("TORC_JSONPATH_CASES");
        assumeTrue(file != null, "TORC_JSONPATH_CASES does not name the cases of RFC 9535");
        List<String> differing = new ArrayList<>();
        List<String> overruled = new ArrayList<>();
        try (Documents suites = new Documents();
                Documents documents = new Documents();
                InputStream text = new GZIPInputStream(Files.newInputStream(Path.of(file)))) {
            Nodes suite = suites.parse(new String(text.readAllBytes(), UTF_8));
            List<Place> cases = Documents.path("$.tests[*]").find(suite);
            assertThat(cases).hasSizeGreaterThan(700);
            for (Place each : cases) {
                String name = new String(suite.string(member(suite, each.node(), "name")), UTF_8);
                long json = member(suite, each.node(), "document");
                if (!passes(
                        suite, each.node(), documents.parse(json == Nodes.NONE ? "0" : suites.print(suite, json)))) {
                    differing.add(name);
                }
                if (REDIS_WINS.values().stream().anyMatch(name::matches)) {
                    overruled.add(name);
                }
            }
        }
        assertThat(differing.stream().filter(name -> !overruled.contains(name))).isEmpty();
        assertThat(overruled.stream().filter(name -> !differing.contains(name)))
                .as("needless exceptions")
                .isEmpty();
    }

    private static boolean passes(Nodes suite, long test, Nodes document) {
        List<Place> found;
        try {
            found = JsonPath.parse(suite.string(member(suite, test, "selector")))
                    .find(document);
        } catch (JsonException refusal) {
            return member(suite, test, "invalid_selector") != Nodes.NONE;
        }
        long result = member(suite, test, "result");
        if (result != Nodes.NONE) {
            return isSame(suite, result, document, found);
        }
        // The RFC leaves the order of an object's members open, so some cases allow several results.
        long results = member(suite, test, "results");
        return results != Nodes.NONE
                && IntStream.range(0, suite.size(results))
                        .anyMatch(i -> isSame(suite, suite.child(results, i), document, found));
    }

    private static boolean isSame(Nodes suite, long expected, Nodes document, List<Place> found) {
        return suite.size(expected) == found.size()
                && IntStream.range(0, found.size())
                        .allMatch(i -> suite.isEqual(
                                suite.child(expected, i), document, found.get(i).node()));
    }

    private static long member(Nodes suite, long object, String name) {
        int index = suite.indexOf(object, name.getBytes(UTF_8));
        return index < 0 ? Nodes.NONE : suite.child(object, index);
    }
}
