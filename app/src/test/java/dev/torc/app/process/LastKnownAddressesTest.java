package dev.torc.app.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LastKnownAddressesTest {
    private final AtomicInteger queries = new AtomicInteger();
    private volatile CompletableFuture<String> reply = new CompletableFuture<>();

    private final InetAddressResolver dns = new InetAddressResolver() {
        @Override
        public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
            return Stream.of(InetAddress.ofLiteral(next()));
        }

        @Override
        public String lookupByAddress(byte[] address) throws UnknownHostException {
            return next();
        }

        private String next() throws UnknownHostException {
            queries.incrementAndGet();
            String answer = reply.join();
            if (answer.isEmpty()) {
                throw new UnknownHostException("DNS is down");
            }
            return answer;
        }
    };

    private LastKnownAddresses resolver = new LastKnownAddresses(dns, 60_000);

    private String resolve(String host) throws UnknownHostException {
        var policy = InetAddressResolver.LookupPolicy.of(InetAddressResolver.LookupPolicy.IPV4);
        return resolver.lookupByName(host, policy).toList().getFirst().getHostAddress();
    }

    private String resolveWhileDnsSays(String answer, String host) throws UnknownHostException {
        reply = CompletableFuture.completedFuture(answer);
        return resolve(host);
    }

    @Test
    void aNameKeepsItsAddressUntilDnsGivesAnother() throws UnknownHostException {
        assertThatThrownBy(() -> resolveWhileDnsSays("", "a"))
                .isInstanceOf(UnknownHostException.class)
                .hasMessage("DNS is down");
        assertThat(resolveWhileDnsSays("127.0.0.2", "a")).isEqualTo("127.0.0.2");
        assertThat(resolveWhileDnsSays("", "a")).isEqualTo("127.0.0.2");
        assertThat(resolveWhileDnsSays("127.0.0.3", "a")).isEqualTo("127.0.0.3");
    }

    @Test
    void aHangingQueryBlocksNobodyAndIsNotRepeated() throws UnknownHostException {
        resolver = new LastKnownAddresses(dns, 1);
        resolveWhileDnsSays("127.0.0.2", "a");
        reply = new CompletableFuture<>();

        for (int i = 0; i < 100; i++) {
            assertThat(resolve("a")).isEqualTo("127.0.0.2");
        }
        assertThat(queries).hasValueLessThanOrEqualTo(2);

        reply.complete("127.0.0.3");
        Awaitility.await().until(() -> resolve("a").equals("127.0.0.3"));
    }

    @Test
    void theLeastRecentlyUsedNameIsForgotten() throws UnknownHostException {
        for (int i = 0; i < LastKnownAddresses.NAMES_MAX; i++) {
            resolveWhileDnsSays("127.0.0.2", "host" + i);
        }
        resolve("host0");
        resolve("one more");

        assertThat(resolveWhileDnsSays("", "host0")).isEqualTo("127.0.0.2");
        assertThatThrownBy(() -> resolve("host1")).isInstanceOf(UnknownHostException.class);
    }

    @Test
    void theJvmFindsTheProvider() {
        assertThat(ServiceLoader.load(InetAddressResolverProvider.class).findFirst())
                .containsInstanceOf(LastKnownAddresses.Provider.class);
    }

    @Test
    void aNewProcessStartsWithItsSupervisorsAddresses(@TempDir Path home) throws IOException {
        AddressFile.useInThisProcess(
                Files.writeString(home.resolve("addresses"), AddressFile.encode(List.of("localhost"))));

        assertThat(resolveWhileDnsSays("", "localhost"))
                .isEqualTo(InetAddress.getByName("localhost").getHostAddress());
        assertThatThrownBy(() -> resolve("host")).isInstanceOf(UnknownHostException.class);
        assertThat(resolveWhileDnsSays("127.0.0.3", "localhost")).isEqualTo("127.0.0.3");
    }
}
