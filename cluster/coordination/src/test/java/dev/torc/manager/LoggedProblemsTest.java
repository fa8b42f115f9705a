package dev.torc.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LoggedProblemsTest {
    @Test
    void alternatingProblemsAreLoggedOncePerOutage() {
        LoggedProblems logged = new LoggedProblems();

        assertThat(Stream.of("timeout", "no route", "timeout", "no route").filter(logged::add))
                .containsExactly("timeout", "no route");
        logged.clear();
        assertThat(logged.add("timeout")).isTrue();
    }
}
