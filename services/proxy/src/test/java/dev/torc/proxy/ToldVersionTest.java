package dev.torc.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.proxy.client.ClientSettings;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.tenant.Tenants;
import dev.torc.server.RunningServer;
import dev.torc.settings.Settings;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A server and a proxy tell the version of Redis that their settings name. */
@Timeout(120)
class ToldVersionTest {
    @Test
    void eachTellsItsOwnSetting(@TempDir Path directory) throws IOException {
        LinkSettings links = new LinkSettings(null, null, false, 10_000, 30_000);
        ClientSettings clients = new ClientSettings(Tenants.open(), 10, 0, 30_000, 0, 0, false, 0, "6.2.14", links);
        ProxySettings ofProxy = new ProxySettings("127.0.0.1", -1, 0, -1, -1, 1, 64 << 20, null, null, clients);
        try (RunningServer server = RunningServer.plain(directory, "redis-version 7.2.4")) {
            try (ProxyServer proxy = TestProxy.start(ofProxy, TestProxy.asking(server.port()));
                    TestClient direct = new TestClient(server.port());
                    TestClient proxied = new TestClient(proxy.port())) {
                assertThat(direct.say("INFO server")).contains("redis_version:7.2.4");
                assertThat(direct.say("HELLO 2")).contains("7.2.4");
                assertThat(direct.say("EVAL return(redis.REDIS_VERSION) 0")).contains("7.2.4");
                assertThat(direct.say("EVAL return(redis.REDIS_VERSION_NUM) 0")).contains(Integer.toString(0x070204));
                assertThat(proxied.say("INFO server")).contains("redis_version:6.2.14");
                assertThat(proxied.say("HELLO 2")).contains("6.2.14");
            }
        }
    }

    @Test
    void aTextThatIsNoVersionIsRefused(@TempDir Path directory) {
        Settings settings = new Settings(directory.toString());
        assertThatThrownBy(() -> settings.load("redis-version 7.2\n", _ -> "", _ -> true))
                .hasMessageContaining("not a version");
    }
}
