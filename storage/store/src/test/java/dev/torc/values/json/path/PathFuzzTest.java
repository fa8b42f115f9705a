package dev.torc.values.json.path;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.torc.values.json.JsonException;
import dev.torc.values.json.Nodes;
import dev.torc.values.json.Place;
import org.junit.jupiter.api.AfterAll;

/** Whatever bytes are sent as a path: it selects true places of the document, or is refused in one line. */
class PathFuzzTest {
    private static final Documents DOCUMENTS = new Documents();
    private static final Nodes DOCUMENT = DOCUMENTS.parse("""
            {"a":[1,-2.5,18446744073709551615,"é😀\\n",null,true,[],{}],"b":{"a":"(?i)^a.*","c":[[0,1],{"a":"Ab"}]}}""");

    @AfterAll
    static void close() {
        DOCUMENTS.close();
    }

    @FuzzTest(maxDuration = "2m")
    void selectsOrIsRefused(byte[] text) {
        try {
            for (Place found : JsonPath.parse(text).find(DOCUMENT)) {
                Place place = found;
                for (Place parent = place.parent(); parent != null; place = parent, parent = place.parent()) {
                    assertThat(DOCUMENT.child(parent.node(), place.index())).isEqualTo(place.node());
                }
                assertThat(place).isEqualTo(Place.root(DOCUMENT));
            }
        } catch (JsonException refusal) {
            assertThat(refusal.getMessage()).doesNotContain("\r", "\n").hasSizeLessThan(300);
        }
    }
}
