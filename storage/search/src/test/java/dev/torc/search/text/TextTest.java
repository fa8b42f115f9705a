package dev.torc.search.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.search.document.OneEntry;
import dev.torc.search.schema.Field;
import dev.torc.search.schema.Languages;
import dev.torc.search.schema.Latin1;
import dev.torc.search.schema.SchemaParser;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextTest {
    @ParameterizedTest
    @CsvSource(delimiterString = " -> ", textBlock = """
            Hello, World!            -> hello/world
            a.b-c_d@e 3.14           -> b/c_d/e/3/14
            the cat is not there     -> cat
            e\\-mail two\\ words x\\y -> e-mail/two words/xy
            back\\\\slash end\\       -> back\\slash/end
            ÄRGER ΟΔΟΣ οδος 中文     -> ärger/οδοσ/οδοσ/中文
            """)
    void splitsWords(String text, String words) {
        assertThat(Tokenizer.words(Latin1.encode(text), SchemaParser.DEFAULT_STOP_WORDS))
                .containsExactly(Latin1.encode(words).split("/"));
    }

    @Test
    void linesEndWordsAndOtherBytesSurvive() {
        assertThat(Tokenizer.words("one\r\ntw\0o AÄÿ", Set.of())).containsExactly("one", "two", "aÄÿ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SCHEMA f TAG               | ' A b ,,c;d' | a b/c;d
            SCHEMA f TAG SEPARATOR ;   | 'a,b; c'     | a,b/c
            SCHEMA f TAG CASESENSITIVE | A,a          | A/a
            SCHEMA f TAG INDEXEMPTY    | 'a,'         | a/
            ON JSON SCHEMA $.f TAG     | 'A, b '      | 'a, b '
            """)
    void splitsTags(String definition, String value, String tags) {
        Field field = OneEntry.schema(definition).fields().getFirst();
        assertThat(Tokenizer.tags(value, field)).containsExactly(tags.split("/", -1));
    }

    @ParameterizedTest
    @CsvSource({
        "english,running,run",
        "english,cities,citi",
        "english,its,its",
        "german,häuser,haus",
        "russian,книги,книг"
    })
    void findsStems(String language, String word, String stem) {
        assertThat(new Stemmer(language).stem(Latin1.encode(word))).isEqualTo(Latin1.encode(stem));
    }

    @Test
    void eachLanguageHasAStemmer() {
        for (String language : Languages.ALL) {
            assertThat(new Stemmer(language).stem("test")).as(language).startsWith("te");
        }
    }
}
