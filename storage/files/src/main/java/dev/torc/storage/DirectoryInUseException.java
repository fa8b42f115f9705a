package dev.torc.storage;

import java.io.IOException;

/** Another storage, in this process or another one, has locked the directory. Trying again does not help. */
public final class DirectoryInUseException extends IOException {
    DirectoryInUseException(String directory) {
        super("directory '" + directory + "' is in use by another process (expected: one process per directory)");
    }
}
