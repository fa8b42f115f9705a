package dev.torc.commands.data.hyperloglog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import org.junit.jupiter.api.Test;

class DamagedRunsTest {
    /** The header of a sparse HyperLogLog whose estimate is out of date. */
    private static final String HEADER = "HYLL\1" + "\0".repeat(10) + "\200";

    @Test
    void runsWhoseSumOverflowsAreRefused() {
        try (CommandFixture commands = new CommandFixture()) {
            String allRegisters = "\177\377";
            commands.run("set", "k", HEADER + allRegisters.repeat((1 << 18) + 1));
            assertThat(commands.run("pfcount", "k")).startsWith("-INVALIDOBJ");
        }
    }

    @Test
    void aMergeKeepsATargetThatIsTooLongToChange() {
        try (CommandFixture commands = new CommandFixture()) {
            String oneRegister = "\100\0";
            String value = HEADER + oneRegister.repeat(Element.REGISTERS);
            commands.run("set", "k", value);
            assertThat(commands.run("pfmerge", "k", "other")).startsWith("-INVALIDOBJ");
            assertThat(commands.run("strlen", "k")).isEqualTo(":" + value.length() + "\r\n");
        }
    }
}
