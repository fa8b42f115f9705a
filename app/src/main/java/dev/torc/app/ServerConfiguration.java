package dev.torc.app;

import dev.torc.settings.CommandLine;
import dev.torc.settings.MemcachedOptions;
import dev.torc.settings.SettingsException;
import dev.torc.text.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;

/**
 * What a server's command line and its file say, in redis.conf's words.
 *
 * @param text the lines of the file and of standard input
 * @param options the lines that win over the text
 * @param file the file that CONFIG REWRITE writes; empty if there is none, or if it is memcached's
 * @param warnings lines for the log
 */
record ServerConfiguration(String text, String options, String file, List<String> warnings) {
    static ServerConfiguration read(CommandLine commandLine, InputStream standardInput) throws IOException {
        String name = commandLine.file();
        String file = name == null ? "" : Path.of(name).toAbsolutePath().toString();
        String text = name == null ? "" : TextFile.read(Path.of(name)).latin1();
        if (commandLine.readsStandardInput()) {
            text += TextFile.read("standard input", standardInput).latin1();
        }
        if (!MemcachedOptions.isFile(text) && commandLine.memcached().isEmpty()) {
            return new ServerConfiguration(text, commandLine.options(), file, List.of());
        }
        if (!text.isEmpty() && !MemcachedOptions.isFile(text)) {
            throw new SettingsException(commandLine.memcached().getFirst()
                    + " beside a redis.conf (expected: --SETTING VALUE, such as --port 7000)");
        }
        MemcachedOptions memcached = new MemcachedOptions(text, commandLine.memcached());
        String warning = "These are memcached options, so Redis clients are served only with --port";
        if (!memcached.withoutEffect().isEmpty()) {
            warning += ". Without effect: " + String.join(", ", memcached.withoutEffect());
        }
        return new ServerConfiguration("", memcached.lines() + commandLine.options(), "", List.of(warning));
    }
}
