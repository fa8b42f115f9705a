package dev.torc.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.TestedTorc;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.proxy.ProxyServer;
import dev.torc.proxy.ProxySettings;
import dev.torc.proxy.client.ClientSettings;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.tenant.Tenant;
import dev.torc.proxy.tenant.Tenants;
import dev.torc.proxy.topology.AskedNodes;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.NodeLogin;
import dev.torc.server.RunningServer;
import dev.torc.transport.TlsConfig;
import dev.torc.transport.tls.TlsClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.SslOptions;

/** TLS on both sides of a proxy, and another password on each. */
@Large
@Timeout(300)
class ProxyTlsTest {
    @Test
    void clientsAndNodesAreReachedByTls(@TempDir Path folder) throws Exception {
        Certificates certificates = Certificates.in(folder);
        int tlsPort = FreePort.find();
        TlsConfig tls = TlsConfig.of(certificates.certificate(), certificates.key())
                .withClients(TlsConfig.ClientCertificates.NO, certificates.certificate());
        LinkSettings links = new LinkSettings(null, "nodes", true, 30_000, 60_000);
        Tenants tenants = new Tenants(List.of(new Tenant.Settings("default", "clients", 0, 0)));
        try (RunningServer _ = TestedTorc.inThisJvm(
                        folder,
                        "requirepass nodes",
                        "tls-port " + tlsPort,
                        "tls-cert-file " + certificates.certificate(),
                        "tls-key-file " + certificates.key(),
                        "tls-auth-clients no");
                ProxyServer proxy = new ProxyServer(
                        "test",
                        new ProxySettings(
                                "127.0.0.1",
                                -1,
                                -1,
                                0,
                                0,
                                1,
                                64 << 20,
                                tls,
                                tls,
                                new ClientSettings(tenants, 100, 0, 60_000, -1, links)),
                        listener -> new AskedNodes(
                                List.of(NodeAddress.of("127.0.0.1", tlsPort)),
                                new NodeLogin(null, "nodes", sockets(tls)),
                                listener))) {
            SslOptions trusting = SslOptions.builder()
                    .truststore(certificates.store().toFile(), Certificates.PASSWORD.toCharArray())
                    .trustStoreType("PKCS12")
                    .build();
            DefaultJedisClientConfig.Builder config = PatientJedis.config().password("clients");
            try (Jedis sealed = new Jedis(
                            new HostAndPort("localhost", proxy.tlsPort()),
                            config.sslOptions(trusting).build());
                    Jedis open = new Jedis(
                            new HostAndPort("localhost", proxy.port()),
                            PatientJedis.config().password("clients").build())) {
                String large = "x".repeat(1 << 20);
                assertThat(sealed.set("sealed", large)).isEqualTo("OK");
                assertThat(open.get("sealed")).isEqualTo(large);
                assertThat(sealed.get("sealed")).isEqualTo(large);
            }
        }
    }

    private static SSLSocketFactory sockets(TlsConfig tls) {
        try {
            return TlsClient.sockets(tls);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
