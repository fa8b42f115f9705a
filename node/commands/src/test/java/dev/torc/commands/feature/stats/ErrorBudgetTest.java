package dev.torc.commands.feature.stats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.torc.settings.ObjectivesSetting.Kind;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;

class ErrorBudgetTest {
    private static final long DAY_MS = 86_400_000;
    private static final long START_MS = 20_000 * DAY_MS;
    private static final Offset<Double> EXACTLY = within(1e-9);

    private final ErrorBudget budget = new ErrorBudget();

    private double left(int day, long events, long bad) {
        return budget.left(Kind.AVAILABILITY, events, bad, 0.99, START_MS + day * DAY_MS);
    }

    @Test
    void badEventsUseItUp() {
        assertThat(left(0, 0, 0)).isEqualTo(1);
        assertThat(left(0, 1000, 0)).isEqualTo(1);
        assertThat(left(0, 1000, 5)).isEqualTo(0.5, EXACTLY);
        assertThat(left(1, 2000, 40)).isEqualTo(-1, EXACTLY);
    }

    @Test
    void itComesBackAfterThirtyDays() {
        left(0, 1000, 10);
        assertThat(left(ErrorBudget.DAYS - 1, 2000, 10)).isEqualTo(0.5, EXACTLY);
        assertThat(left(ErrorBudget.DAYS, 3000, 10)).isEqualTo(1);
    }

    @Test
    void countersThatWereSetBackGoOn() {
        left(0, 1000, 10);
        assertThat(left(0, 500, 0)).isEqualTo(1 - 10 / 15.0, EXACTLY);
    }
}
