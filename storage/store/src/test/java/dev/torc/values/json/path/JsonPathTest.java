package dev.torc.values.json.path;

import static dev.torc.values.json.path.Documents.path;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.values.json.Document;
import dev.torc.values.json.JsonException;
import dev.torc.values.json.Place;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** What paths select. A line of a table has a path, an arrow, and the selected values. */
class JsonPathTest {
    private static final Documents DOCUMENTS = new Documents();

    @AfterAll
    static void close() {
        DOCUMENTS.close();
    }

    private static void check(String json, String table) {
        table.lines()
                .map(line -> line.split(" +-> "))
                .forEach(line ->
                        assertThat(DOCUMENTS.select(line[0], json)).as(line[0]).isEqualTo(line[1]));
    }

    @Test
    void bothFormsNameMembersAndElements() {
        check("{\"a\":{\"b\":[10,20]},\"$c\":3}", """
                $            -> [{"a":{"b":[10,20]},"$c":3}]
                .            -> [{"a":{"b":[10,20]},"$c":3}]
                $.a.b[1]     -> [20]
                $['a']["b"]  -> [[10,20]]
                $.["a"].b.[0] -> [10]
                $ .a. b [ 0 ] -> [10]
                .a.b[-1]     -> [20]
                a.b[0]       -> [10]
                a["b"][0]    -> [10]
                ['a'].b[0]   -> [10]
                .["a"].b[0]  -> [10]
                $c           -> [3]
                $.$c         -> [3]
                ..b[0]       -> [10]
                *.b[*]       -> [10,20]
                $.x.y        -> []
                $.a[0]       -> []
                $.a.b.0      -> []
                $.a.b[2]     -> []
                $.a.b[-3]    -> []
                $.a.b[0].c   -> []
                $.a.b[4294967296] -> []
                """);
    }

    @Test
    void namesMayHaveRedisSignsAndEscapes() {
        check("""
                {"a-b":1,"x:y/z":2,"42":3,"größe":4,"_#%+^~`":5,"a b.c":6,"'":7,"\\"":8,"\\\\":9,"😀\\n":10,"":11}""", """
                $.a-b       -> [1]
                x:y/z       -> [2]
                $.42        -> [3]
                $.größe     -> [4]
                $._#%+^~`   -> [5]
                $["a b.c"]  -> [6]
                $["'",'\\''] -> [7,7]
                $['"',"\\""] -> [8,8]
                $['\\\\']   -> [9]
                $['\\ud83d\\uDE00\\n'] -> [10]
                $['']       -> [11]
                """);
    }

    @Test
    void slicesAndListsKeepTheirOrder() {
        check("[0,1,2,3,4]", """
                $[1:3]      -> [1,2]
                $[:]        -> [0,1,2,3,4]
                $[-2:]      -> [3,4]
                $[:-3]      -> [0,1]
                $[-9:9:2]   -> [0,2,4]
                $[3:1]      -> []
                $[::0]      -> []
                $[::-1]     -> [4,3,2,1,0]
                $[3:0:-2]   -> [3,1]
                $[4,0,4,7]  -> [4,0,4]
                $[0,3:,?@==1,'a'] -> [0,3,4,1]
                $[1:9223372036854775807:9223372036854775807] -> [1]
                $[:-9223372036854775808:-9223372036854775808] -> [4]
                """);
    }

    @Test
    void descentSelectsInANodeBeforeItsChildren() {
        check("{\"n\":{\"a\":1,\"m\":[{\"a\":2}]},\"a\":3,\"o\":{\"a\":4}}", """
                $..a        -> [3,1,2,4]
                $..["a"]    -> [3,1,2,4]
                $.n..*      -> [1,[{"a":2}],{"a":2},2]
                $..[0].a    -> [2]
                $..[?(@>1)] -> [3,2,4]
                """);
    }

    @Test
    void comparisonsNeedValuesOfOneKind() {
        check("[1,2.5,\"a\",\"b\",false,true,null,[1],{\"k\":1}]", """
                $[?(@>1)]      -> [2.5]
                $[?@>=1]       -> [1,2.5]
                $[?25e-1>@]    -> [1]
                $[?@==1.0]     -> [1]
                $[?@<'b']      -> ["a"]
                $[?@>false]    -> [true]
                $[?@<=true]    -> [false,true]
                $[?@==null]    -> [null]
                $[?@!=1]       -> [2.5,"a","b",false,true,null,[1],{"k":1}]
                $[?@<=@]       -> [1,2.5,"a","b",false,true,null]
                $[?@[0]==@[0]] -> [[1]]
                $[?@.k==null]  -> []
                $[?@k==1]      -> [{"k":1}]
                $[?@*==$[0]]   -> [[1],{"k":1}]
                """);
    }

    @Test
    void largeIntegersAreComparedExactly() {
        check("[9007199254740992,9007199254740993,18446744073709551614,18446744073709551615,-1]", """
                $[?@==9007199254740993]     -> [9007199254740993]
                $[?@==9007199254740992.0]   -> [9007199254740992]
                $[?@>18446744073709551614]  -> [18446744073709551615]
                $[?@<0]                     -> [-1]
                """);
    }

    @Test
    void containersAreEqualInAnyOrderOfMembers() {
        check("""
                [{"i":0,"v":{"a":1,"b":[2]}},{"i":1,"v":{"b":[2.0],"a":1}},{"i":2,"v":{"a":1,"b":[3]}},
                 {"i":3,"v":{"a":1,"c":[2]}},{"i":4,"v":[1,[2]]},{"i":5,"v":{"a":1}}]""", """
                $[?@.v==$[0].v].i -> [0,1]
                """);
    }

    @Test
    void conditionsCombineAndCallFunctions() {
        check("""
                [{"i":0,"t":["x","y"],"s":"né"},{"i":1,"t":["y"],"s":"^n"},{"i":2,"t":[],"z":null}]""", """
                $[?@.z].i                         -> [2]
                $[?!@.z].i                        -> [0,1]
                $[?@.i==0 || @.i==1 && @.z].i     -> [0]
                $[?(@.i==0 || @.i==2) && @.z].i   -> [2]
                $[?!(@.i<2)].i                    -> [2]
                $[?@.t[*]=='y'].i                 -> [0,1]
                $[?@.t[*]!='x'].i                 -> [1,2]
                $[?@.t[*]==$[1].t[*]].i           -> [0,1]
                $[?@.t[?@=='x']].i                -> [0]
                $[?count(@.t[?@>'a' && @<'z'])==2].i -> [0]
                $[?$[?$[2].z].i].i                -> [0,1,2]
                $[?length(@.s)==2].i              -> [0,1]
                $[?length(@.t)==0].i              -> [2]
                $[?length(@.i)>=0].i              -> []
                $[?count(@..*)==5].i              -> [0]
                $[?value(@.t.*)=='y'].i           -> [1]
                $[?@.s=~'(?i)É'].i                -> [0]
                $[?@.s=~$[1].s].i                 -> [0]
                $[?@.i=~'0'].i                    -> []
                $[?match(@.s,'n')].i              -> []
                $[?match(@.s,'n.')].i             -> [0]
                $[?search(@.s,'n')].i             -> [0,1]
                """);
    }

    @Test
    void placesLeadBackToTheRoot() {
        Document document = DOCUMENTS.parse("{\"x\":0,\"a\":[5,6,7]}");
        long array = document.child(document.root(), 1);
        Place expected = Place.root(document).child(1, array).child(2, document.child(array, 2));
        for (String text : List.of("$.a[-1]", "$..[2]", "$.*[2:]", "$.a[?@>6]")) {
            assertThat(path(text).find(document)).as(text).containsExactly(expected);
        }
    }

    @Test
    void pathTellsItsShape() {
        assertThat(List.of(".", "a", "[0]", "$a", "..a"))
                .allMatch(text -> path(text).isLegacy());
        assertThat(List.of("$", "$.a", "$[0]")).noneMatch(text -> path(text).isLegacy());
        assertThat(List.of("$", ".")).allMatch(text -> path(text).isRoot());
        assertThat(List.of("$", "a[0]['b']")).allMatch(text -> path(text).isSingular());
        assertThat(List.of("$..a", "$.*", "$[0,1]", "$[0:1]", "$[?@].a"))
                .noneMatch(text -> path(text).isSingular());
        assertThat(List.of("$", "$..a", "$.a[0]", "$['a','b']"))
                .allMatch(text -> path(text).lastName() == null);
        assertThat(path("$.*['a b']").lastName()).asString(UTF_8).isEqualTo("a b");
        assertThat(path("a").parent()).matches(parent -> parent.isRoot() && parent.isLegacy());
        assertThat(path("$[?@.a==$[1].a].b").parent().find(DOCUMENTS.parse("[{\"a\":1},{\"a\":2}]")))
                .extracting(Place::index)
                .containsExactly(1);
    }

    @Test
    void malformedPathsAreRefused() {
        String paths = """

                $.
                $..
                $...a
                a b
                $.a&
                $[
                $[]
                $[a]
                $[0,]
                $[01]
                $[1.5]
                $[1:2:3:4]
                $[9223372036854775808]
                $['a]
                $['\\d']
                $['\\ud83d']
                $['\\u12']
                $[?]
                $[?true]
                $[?(@.a]
                $[?@.a=1]
                $[?@.a< =1]
                $[?@.a==1e999]
                $[?@.a==b]
                $[?@.a=~/b/]
                $[?length(@.*)==1]
                $[?count(1)==1]
                $[?value(@.a)]
                $[?match(@.a)]
                """;
        paths.lines()
                .forEach(text -> assertThatThrownBy(() -> path(text), text)
                        .isInstanceOf(JsonException.class)
                        .hasMessageStartingWith("Error occurred on position "));
        assertThatThrownBy(() -> JsonPath.parse(new byte[] {'a', (byte) 0xc3})).hasMessageContaining("UTF-8");
    }

    @Test
    void errorIsOneShortLineThatPointsAtTheFault() {
        assertThatThrownBy(() -> path("$.a[0\r\nx]"))
                .hasMessage("Error occurred on position 7, \"$.a[0   ---->>>> x]\", expected ']'.");
        assertThatThrownBy(() -> path("a".repeat(9_000) + "[0"))
                .hasMessage("Error occurred on position 9002, \"" + "a".repeat(38) + "[0 <<<<----\", expected ']'.");
    }
}
