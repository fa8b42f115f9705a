package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Asks for notices of maintenance, and reads them. */
public final class Notices {
    private Notices() {}

    /** Switches a client to RESP3, and its notices on. */
    public static TestClient listening(TestClient client) throws IOException {
        client.send("client reply skip\r\nhello 3\r\n");
        assertThat(client.ask("client maint_notifications on moving-endpoint-type internal-ip"))
                .isEqualTo("+OK");
        return client;
    }

    /** Reads a push, and returns its items with blanks between them. */
    public static String notice(TestClient client) throws IOException {
        String head = client.reply();
        assertThat(head).startsWith(">");
        List<String> items = new ArrayList<>();
        for (int i = Integer.parseInt(head.substring(1)); i > 0; i--) {
            items.add(client.reply());
        }
        return String.join(" ", items);
    }
}
