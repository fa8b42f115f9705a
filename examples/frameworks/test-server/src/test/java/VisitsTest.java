import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.torc.testing.TorcExtension;
import java.net.Socket;
import java.util.Scanner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class VisitsTest {
    @RegisterExtension
    static final TorcExtension TORC = new TorcExtension();

    @Test
    void countsVisits() throws Exception {
        try (Socket socket = new Socket("127.0.0.1", TORC.server().port())) { // or pass TORC.uri() to your client
            socket.getOutputStream().write("INCR visits\r\n".getBytes());
            assertEquals(":1", new Scanner(socket.getInputStream()).nextLine());
        }
    }
}
