package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tags and patterns are checked against the keys that a user may write. */
class TagPermissionsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ~shop:*          | INVALIDATE TAG shop:7 shop:8           | true
            ~shop:*          | INVALIDATE TAG shop:7 product:8        | false
            ~shop:*          | INVALIDATE TAG shop:7 regions          | false
            %R~* ~shop:*     | INVALIDATE TAG product:8               | false
            %W~*             | INVALIDATE TAG product:8 cache:users   | true
            ~shop:*          | INVALIDATE TAG cache:shop              | true
            ~sh*             | INVALIDATE TAG cache:shop              | true
            ~shop:*          | INVALIDATE TAG cache:sho               | false
            ~shop:7*         | INVALIDATE TAG cache:shop              | false
            ~cache:*         | INVALIDATE TAG cache:shop              | false
            ~cache:*         | INVALIDATE TAG cache:product:17        | true
            ~shop:*          | INVALIDATE TAG cache:shop:17           | false
            ~shop:*          | SET shop:1 v TAGS 2 shop:a shop:b EX 9 | true
            ~shop:*          | SET shop:1 v EX 9 tags 2 shop:a b      | false
            ~shop:*          | SET shop:1 tags                        | true
            ~shop:*          | JSON.SET shop:1 $ 1 TAGS 1 b           | false
            ~shop:*          | TAG shop:1 shop:a REGIONS              | false
            ~shop:*          | INVALIDATE MATCH shop:*:cart           | true
            ~shop:*          | INVALIDATE MATCH sho*                  | false
            ~shop:*          | INVALIDATE MATCH shop?*                | false
            ~*:shop          | INVALIDATE MATCH *:shop                | true
            ~*:shop          | INVALIDATE MATCH a:shop                | true
            ~shop:?          | INVALIDATE MATCH shop:*                | false
            %R~shop:*        | INVALIDATE MATCH shop:*                | false
            ~shop:*          | INVALIDATE FAMILY shop                 | false
            ~shop:*          | INVALIDATE ALL                         | false
            ~*               | INVALIDATE ALL                         | true
            """)
    void aRequestNeedsWritePermissionOnWhatItMayDelete(String patterns, String request, boolean isAllowed)
            throws IOException {
        try (RunningServer server = new RunningServer();
                RespConnection client = new RespConnection("127.0.0.1", server.port())) {
            client.expect(("ACL SETUSER shop on >secret +@all " + patterns).split(" ", -1));
            client.expect("AUTH", "shop", "secret");
            RespReply reply = client.call(request.split(" ", -1));
            assertThat(reply.text()).isEqualTo(isAllowed ? "OK" : "NOPERM No permissions to access a key");
        }
    }
}
