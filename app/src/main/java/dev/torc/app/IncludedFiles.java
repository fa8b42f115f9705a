package dev.torc.app;

import dev.torc.settings.Includes;
import dev.torc.settings.SettingsException;
import dev.torc.storage.FileNames;
import dev.torc.terminal.Problem;
import dev.torc.text.TextFile;
import dev.torc.text.UnreadableTextException;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Reads the files that a configuration file includes. The last part of a path may be a pattern, which stands for all
 * matching files.
 */
final class IncludedFiles implements Includes {
    @Override
    public String read(String path) {
        try {
            return TextFile.read(FileNames.path(path)).latin1();
        } catch (IOException e) {
            throw new SettingsException(cannotOpen(path, e));
        }
    }

    static String cannotOpen(String path, IOException cause) {
        return cause instanceof UnreadableTextException
                ? "cannot read the configuration file " + cause.getMessage()
                : "cannot read the configuration file '" + path + "': " + Problem.reason(cause);
    }

    @Override
    public List<String> matching(String path) {
        try {
            return files(path).stream().map(FileNames::value).toList();
        } catch (IOException e) {
            throw new SettingsException(cannotOpen(path, e));
        }
    }

    private static List<Path> files(String path) throws IOException {
        int slash = path.lastIndexOf('/');
        String name = path.substring(slash + 1);
        if (name.indexOf('*') < 0 && name.indexOf('?') < 0 && name.indexOf('[') < 0) {
            return List.of(FileNames.path(path));
        }
        Path folder = FileNames.path(slash < 0 ? "." : path.substring(0, slash + 1));
        List<Path> files = new ArrayList<>();
        if (Files.isDirectory(folder)) {
            try (DirectoryStream<Path> matches = Files.newDirectoryStream(folder, FileNames.text(name))) {
                matches.forEach(files::add);
            }
        }
        Collections.sort(files);
        return files;
    }
}
