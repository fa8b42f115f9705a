package dev.torc.sql;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** Gives the tests of a class one new {@link Shop}. */
abstract class WithShop {
    static Shop shop;

    @BeforeAll
    static void openShop(@TempDir Path directory) throws IOException {
        shop = new Shop(directory);
    }

    @AfterAll
    static void closeShop() {
        shop.close();
    }
}
