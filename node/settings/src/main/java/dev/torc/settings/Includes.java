package dev.torc.settings;

import java.util.List;

/** Reads the files that {@code include} names. */
@FunctionalInterface
public interface Includes {
    /**
     * Returns the text of a file, a byte a character.
     *
     * @throws SettingsException when a file cannot be read
     */
    String read(String path);

    /**
     * Returns the files that a path stands for, in the order of their names. A path with any of {@code * ? [} is a
     * shell pattern, which may match none.
     *
     * @throws SettingsException when the folder cannot be read
     */
    default List<String> matching(String path) {
        return List.of(path);
    }
}
