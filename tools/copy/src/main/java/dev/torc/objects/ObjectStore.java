package dev.torc.objects;

import dev.torc.storage.WholeFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Objects by name. A name may have folders before it, divided by {@code /}. Safe for use by several threads. */
public interface ObjectStore extends AutoCloseable {
    /** A bucket's name, then the folder in it. */
    Pattern S3 = Pattern.compile("s3://([a-z0-9][a-z0-9.-]{1,61}[a-z0-9])(?:/(.*))?");

    /** An object that is there, whole. */
    record Item(String name, long bytes) {}

    /**
     * Opens a folder, or a folder in a bucket. Neither has to exist yet, but the bucket does.
     *
     * @param location a path or {@code s3://BUCKET/FOLDER}
     * @throws IllegalArgumentException if the location has another form
     */
    static ObjectStore open(String location) throws IOException {
        Matcher s3 = S3.matcher(location);
        if (s3.matches()) {
            return S3Store.open(s3.group(1), s3.group(2) == null ? "" : s3.group(2));
        }
        if (location.isEmpty() || location.matches("[a-zA-Z0-9]+://?.*")) {
            throw new IllegalArgumentException("'" + location + "' (expected: a directory, or s3://BUCKET/FOLDER)");
        }
        return new FolderStore(Path.of(location));
    }

    /** Returns all objects, sorted by name. A store that does not exist yet has none. */
    List<Item> list() throws IOException;

    /** Writes an object. It appears under its name when it is whole and on the disk, and never if the content fails. */
    void write(String name, WholeFile.Content content) throws IOException;

    /** @throws java.nio.file.NoSuchFileException if there is no such object */
    InputStream read(String name) throws IOException;

    /** Deletes an object, and its folder if nothing else is in it. */
    void delete(String name) throws IOException;

    default void deleteAll() throws IOException {
        for (Item item : list()) {
            delete(item.name());
        }
    }

    /** Returns the objects of a folder as a store of their own. Only the store that was opened has to be closed. */
    ObjectStore folder(String name);

    /** Returns where this is, as {@link #open} takes it. */
    String location();

    @Override
    default void close() {}
}
