package dev.torc.objects;

import dev.torc.storage.WholeFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Objects as files in a folder and the folders in it. Only its owner may read a file. */
public final class FolderStore implements ObjectStore {
    /** A folder at the top of a mounted volume, which only root may open. */
    private static final String LOST_AND_FOUND = "lost+found";

    private final Path folder;

    public FolderStore(Path folder) {
        this.folder = folder;
    }

    /** Returns unfinished files too. */
    @Override
    public List<Item> list() throws IOException {
        if (!Files.exists(folder)) {
            return List.of();
        }
        List<Item> items = new ArrayList<>();
        for (Path entry : entries(folder)) {
            for (Path file : Files.isDirectory(entry) ? entries(entry) : List.of(entry)) {
                if (Files.isRegularFile(file)) {
                    items.add(new Item(folder.relativize(file).toString().replace('\\', '/'), Files.size(file)));
                }
            }
        }
        items.sort(Comparator.comparing(Item::name));
        return items;
    }

    private static List<Path> entries(Path of) throws IOException {
        try (Stream<Path> entries = Files.list(of)) {
            return entries.filter(entry -> !entry.endsWith(LOST_AND_FOUND)).toList();
        }
    }

    @Override
    public void write(String name, WholeFile.Content content) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.toAbsolutePath().getParent());
        WholeFile.writePrivate(file, content);
    }

    @Override
    public InputStream read(String name) throws IOException {
        return Files.newInputStream(folder.resolve(name));
    }

    @Override
    public void delete(String name) throws IOException {
        Path file = folder.resolve(name);
        Files.deleteIfExists(file);
        try {
            Files.delete(file.toAbsolutePath().getParent());
        } catch (DirectoryNotEmptyException | NoSuchFileException e) {
            // Other files are still there, or another process was faster.
        }
    }

    @Override
    public ObjectStore folder(String name) {
        return new FolderStore(folder.resolve(name));
    }

    @Override
    public String location() {
        return folder.toString();
    }
}
