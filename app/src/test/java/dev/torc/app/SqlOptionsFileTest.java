package dev.torc.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.nodes.LocalServers;
import dev.torc.peers.Large;
import dev.torc.sql.SqlCommand;
import dev.torc.topology.Node;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Large
class SqlOptionsFileTest {
    @Test
    void aQueryFindsTheAddressAndPasswordOfTorcUp(@TempDir Path directory) throws IOException {
        try (LocalServers servers = new LocalServers(directory)) {
            Node node = servers.start();
            LocalServers.ask(node, "SET", "greeting", "hello");
            LocalServers.ask(node, "CONFIG", "SET", "requirepass", "sesame");

            Path data = directory.resolve("data");
            Files.createDirectories(data.resolve("run"));
            Files.writeString(data.resolve("peers"), "torc-peers 1\n127.0.0.1:" + (node.port() - 1) + "\n");
            Files.writeString(data.resolve("admin-password"), "sesame\n");
            Files.writeString(data.resolve("run/manager-password"), "tree\n");
            Path options = Files.writeString(directory.resolve("up.options"), "--dir " + data + "\n");

            StringWriter out = new StringWriter();
            CommandLine line = TorcCommand.lineOf(new SqlCommand())
                    .setOut(new PrintWriter(out))
                    .setErr(new PrintWriter(out));
            int exitCode = TorcCommand.execute(line, "sql", "--config", options.toString(), "select * from keys");
            assertThat(exitCode).as(out.toString()).isZero();
            assertThat(out.toString()).contains("greeting", "hello");
        }
    }
}
