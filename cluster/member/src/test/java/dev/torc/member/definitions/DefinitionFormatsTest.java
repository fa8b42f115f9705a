package dev.torc.member.definitions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.commands.call.environment.Definitions.Kind;
import dev.torc.commands.call.environment.Definitions.Subject;
import dev.torc.topology.Coordination.Versioned;
import dev.torc.topology.MalformedException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The texts that managers and disks have. Another text needs another version. */
class DefinitionFormatsTest {
    private static final String HEAD = """
            torc-definitions 1 a1 57 complete b2 3 c3,d4
            user 3 15
            bob7f on nopass ~\u00ff
            library 3 0
            old
            configured 3 3
            annyes
            """;

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    @Test
    void aHeadOfVersion1IsReadAndWritten() {
        Head head = Head.decode(bytes(HEAD));
        Map<Subject, String> changes = Map.of(
                new Subject(Kind.USER, "bob"), "7f on nopass ~\u00ff",
                new Subject(Kind.LIBRARY, "old"), "",
                new Subject(Kind.CONFIGURED, "ann"), "yes");
        assertThat(head).isEqualTo(new Head("a1", 57, true, "b2", 3, List.of("c3", "d4"), changes));
        assertThat(head.encode()).isEqualTo(bytes(HEAD));
    }

    @Test
    void otherVersionsAndWrongLengthsAreRefused() {
        for (String wrong : List.of(
                HEAD.replace("definitions 1", "definitions 2"),
                HEAD.replace("3 15", "3 14"),
                HEAD.replace("3 15", "3 -5"),
                HEAD.replace("3 15", "3 2147483647"),
                HEAD.replace("user", "group"),
                HEAD.substring(0, HEAD.length() - 1))) {
            assertThatThrownBy(() -> Head.decode(bytes(wrong))).isInstanceOf(MalformedException.class);
        }
    }

    @Test
    void progressOfVersion1IsReadAndWritten() {
        byte[] text = bytes("torc-follower 1 a1 42 shard-1");
        AppliedVersions.Progress progress = new AppliedVersions.Progress("a1", 42, "shard-1");
        assertThat(AppliedVersions.Progress.decode(new Versioned(text, 0))).contains(progress);
        assertThat(progress.encode()).isEqualTo(text);
    }

    /** Format level 3 knows the kinds user, library and configured, and refuses a head with any other. */
    @Test
    void rulesOfTheShieldHaveAKindThatOlderNodesPassOver() {
        String text = """
                torc-definitions 1 a1 57 complete b2 3 c3,d4
                configured 10 4
                rule a b:*1001
                configured 16 4
                node_rule n1 p:*4000
                """;
        Head head = Head.decode(bytes(text));
        assertThat(head.changes())
                .isEqualTo(
                        Map.of(new Subject(Kind.RULE, "a b:*"), "1001", new Subject(Kind.NODE_RULE, "n1 p:*"), "4000"));
        assertThat(head.encode()).isEqualTo(bytes(text));
    }
}
