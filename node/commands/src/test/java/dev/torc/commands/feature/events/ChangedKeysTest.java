package dev.torc.commands.feature.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.NativeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ChangedKeysTest {
    @Test
    @Timeout(value = 10, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aCommandWithManyKeysNotesEachOnceWithoutComparingAllPairs() {
        ChangedKeys changed = ChangedKeys.ofThread();
        for (int i = 0; i < 200_000; i++) {
            String name = "key:" + i / 2;
            try (NativeBuffer key = NativeBuffer.copyOf(name)) {
                changed.add(0, key.address(), name.length());
            }
        }

        assertThat(changed.keys().size()).isEqualTo(100_000);
    }
}
