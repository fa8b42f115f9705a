package dev.torc.acceptance.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Effort;
import dev.torc.peers.Large;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Generated commands with the options that only Valkey has. They are all well formed, because Valkey words many errors
 * differently from Redis.
 */
@Large
class ValkeySequencesTest {
    private static final long SEED = Long.getLong("torc.seed", 1);
    private static final int SEQUENCES = Integer.getInteger("torc.differential.sequences", Effort.of(25, 100));

    /** A bar divides choices, and a choice may be empty. PLACE and POLYGON stand for random degrees. */
    private static final List<String> FORMS = List.of(
            "SET a|b x|y",
            "DELIFEQ a|b|h x|y",
            "DEL a|h|z",
            "HSETEX h|a NX|XX| FNX|FXX| FIELDS 1 f|g x|y",
            "ZADD z 1|2|1.5 m|n|o",
            "ZSCAN z|a 0 NOSCORES| MATCH *|m NOSCORES|",
            "GEOADD g PLACE p|q|r|s PLACE t|u|v|w",
            "GEOSEARCH g BYPOLYGON POLYGON ASC|DESC| WITHDIST| WITHHASH|",
            "GEOSEARCHSTORE found g BYPOLYGON POLYGON ASC COUNT 1|3");

    @Test
    void generatedCommandsGetValkeysReplies() {
        try (Duel duel = new Duel(Oracle.VALKEY.start(), Servers.underTest(), Differences.none())) {
            compare(duel);
        }
    }

    static void compare(Duel duel) {
        for (long seed = SEED; seed < SEED + SEQUENCES; seed++) {
            Random random = new Random(seed);
            List<List<String>> commands =
                    Stream.generate(() -> command(random)).limit(40).toList();
            Script.Session session = seed % 2 == 0 ? Script.Session.RESP2 : Script.Session.RESP3;
            assertThat(duel.runPipelined(commands, session))
                    .as("-Dtorc.seed=%d", seed)
                    .isEmpty();
        }
    }

    private static List<String> command(Random random) {
        List<String> words = new ArrayList<>();
        for (String part : FORMS.get(random.nextInt(FORMS.size())).split(" ", -1)) {
            String[] choices = part.split("\\|", -1);
            switch (choices[random.nextInt(choices.length)]) {
                case "" -> {}
                case "PLACE" -> addPlaces(1, random, words);
                case "POLYGON" -> {
                    int corners = random.nextInt(3, 8);
                    words.add(Integer.toString(corners));
                    addPlaces(corners, random, words);
                }
                case String word -> words.add(word);
            }
        }
        return words;
    }

    private static void addPlaces(int count, Random random, List<String> words) {
        random.doubles(2L * count, -10, 40).mapToObj(Double::toString).forEach(words::add);
    }
}
