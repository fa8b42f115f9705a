package dev.torc.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnixSocketFileTest {
    @TempDir
    private Path folder;

    private static ServerSocketChannel listen(Path path) throws IOException {
        return ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(path));
    }

    @Test
    void isRemovedOnlyByItsOwner() throws IOException {
        Path path = folder.resolve("torc.sock");
        Endpoint.Unix endpoint = new Endpoint.Unix(path, 0700, "", 5, false);
        try (ServerSocketChannel _ = listen(path)) {
            UnixSocketFile first = UnixSocketFile.created(endpoint);
            Files.delete(path);
            try (ServerSocketChannel _ = listen(path)) {
                UnixSocketFile second = UnixSocketFile.created(endpoint);
                first.remove();
                assertThat(path).exists();
                second.remove();
                assertThat(path).doesNotExist();
            }
        }
    }
}
