package dev.torc.coordination;

import dev.torc.topology.Coordination;
import dev.torc.topology.CoordinationContract;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;

/** The contract against real servers. Each test has its own cluster name, and so its own tree. */
abstract class ZooKeeperContract extends CoordinationContract {
    private static final AtomicInteger CLUSTERS = new AtomicInteger();

    private final ExecutorService owner = Executors.newSingleThreadExecutor();
    private final List<ZooKeeperCoordination> clients = new ArrayList<>();
    private final String cluster = "test-" + CLUSTERS.incrementAndGet();

    abstract String servers();

    @Override
    protected Coordination connect() {
        return connect(Blocking.patient(servers(), cluster));
    }

    final Coordination connectWithUsualTimeout() {
        return connect(CoordinationSettings.open(servers(), cluster));
    }

    private Coordination connect(CoordinationSettings settings) {
        ZooKeeperCoordination client = Blocking.connect(settings, owner);
        clients.add(client);
        return client;
    }

    @Override
    protected void await(String what, BooleanSupplier condition) {
        Awaitility.await(what)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(2))
                .atMost(Duration.ofSeconds(60))
                .until(condition::getAsBoolean);
    }

    @AfterEach
    void disconnect() {
        clients.forEach(ZooKeeperCoordination::close);
        owner.close();
    }
}
