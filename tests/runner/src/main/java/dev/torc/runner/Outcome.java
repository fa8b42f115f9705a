package dev.torc.runner;

import java.io.Serializable;
import java.util.List;

/**
 * What became of the tests of one class.
 *
 * @param failures a description of each failure
 * @param skips the reason for each skipped test
 * @param nightly how many test methods a brief run has left out
 */
record Outcome(int passed, List<String> failures, List<String> skips, int nightly) implements Serializable {
    int tests() {
        return passed + failures.size() + skips.size();
    }
}
