package dev.torc.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.answers.SemanticCache.Reply;
import dev.torc.follow.postgres.LocalPostgres;
import dev.torc.peers.Large;
import dev.torc.peers.Programs;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

@Large
class AnswersTest {
    private static Shop shop;
    private static Embedder embedder;
    private static Model model;

    @BeforeAll
    static void start() throws Exception {
        Programs.require(LocalPostgres.programs() != null, "PostgreSQL is not installed (Debian's package postgresql)");
        shop = new Shop();
        embedder = new Embedder();
        model = new StandInModel(shop.database);
    }

    @AfterAll
    static void stop() {
        shop.close();
    }

    @Test
    void printsWhatTheManualShows() throws Exception {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();

        Main.show(shop, new SemanticCache(shop.torc, embedder, model), new PrintStream(printed, true));

        String manual = Files.readString(Path.of("../../docs/semantic-cache.md"));
        assertThat(withoutDistances(manual))
                .contains("```\n" + withoutDistances(printed.toString(StandardCharsets.UTF_8)) + "```");
    }

    @Test
    void answerIsNotKeptIfItsRowChangesWhileTheModelWrites() throws Exception {
        Model overtaken = question -> {
            Model.Answer answer = model.answer(question);
            shop.change("UPDATE product SET price = 280 WHERE name = 'bicycle'");
            return answer;
        };
        SemanticCache cache = new SemanticCache(shop.torc, embedder, model);

        assertThat(new SemanticCache(shop.torc, embedder, overtaken).ask("How much is the bicycle?"))
                .isEqualTo(new Reply("The bicycle costs $300.", null));
        assertThat(cache.ask("How much is the bicycle?")).isEqualTo(new Reply("The bicycle costs $280.", null));
        assertThat(cache.ask("What does the bicycle cost?").distance()).isPositive();
    }

    /** The embedding model's last digits depend on the processor. */
    private static String withoutDistances(String text) {
        return text.replaceAll("distance 0\\.\\d+", "distance");
    }
}
