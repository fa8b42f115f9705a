package dev.torc.acceptance.failover;

import dev.torc.acceptance.Project;
import dev.torc.peers.FreePort;
import dev.torc.relay.LocalBroker;
import dev.torc.transport.TestCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** A Kafka broker that demands TLS and SCRAM, and gives each user only the rights that docs/regions.md names. */
final class SecuredKafka implements AutoCloseable {
    static final String PASSWORD = "relay-secret";

    private final Path home;
    private final int port = FreePort.find();

    /** The port of the test as administrator, without TLS. */
    private final int adminPort = FreePort.find();

    private final int controllerPort = FreePort.find();
    private LocalBroker broker;

    SecuredKafka(Path home) throws IOException {
        this.home = home;
        broker = launch();
    }

    private LocalBroker launch() throws IOException {
        TestCertificates.Identity own = TestCertificates.shared().get("server");
        Path keys = Files.writeString(
                home.resolve("kafka.pem"), Files.readString(own.keyFile()) + Files.readString(own.certificateFile()));
        return LocalBroker.start(
                Project.ROOT.resolve("tests/kafka/target/broker"),
                adminPort,
                controllerPort,
                home.resolve("kafka"),
                "listeners=BROKER://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d,RELAYS://%s"
                        .formatted(adminPort, controllerPort, address()),
                "listener.security.protocol.map=BROKER:PLAINTEXT,CONTROLLER:PLAINTEXT,RELAYS:SASL_SSL",
                "ssl.keystore.type=PEM",
                "ssl.keystore.location=" + keys,
                "sasl.enabled.mechanisms=SCRAM-SHA-512",
                "listener.name.relays.scram-sha-512.sasl.jaas.config="
                        + "org.apache.kafka.common.security.scram.ScramLoginModule required;",
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users=User:ANONYMOUS",
                "broker.heartbeat.interval.ms=500",
                "broker.session.timeout.ms=4000");
    }

    String address() {
        return "127.0.0.1:" + port;
    }

    /** Adds a user for each region's relay. User guest has no rights, and observer may neither read nor write. */
    void addUsers(List<String> regions) throws ExecutionException, InterruptedException {
        List<UserScramCredentialAlteration> users = new ArrayList<>(List.of(user("guest"), user("observer")));
        List<AclBinding> rights = new ArrayList<>();
        rights.add(right("observer", AclOperation.CREATE, ResourceType.TOPIC, "torc-"));
        rights.add(right("observer", AclOperation.DESCRIBE, ResourceType.TOPIC, "torc-"));
        for (String region : regions) {
            users.add(user(region));
            rights.add(right(region, AclOperation.READ, ResourceType.TOPIC, "torc-region-"));
            rights.add(right(region, AclOperation.READ, ResourceType.GROUP, "torc-relay-" + region));
            for (AclOperation operation : List.of(AclOperation.READ, AclOperation.WRITE, AclOperation.CREATE)) {
                rights.add(right(region, operation, ResourceType.TOPIC, "torc-region-" + region));
                rights.add(right(region, operation, ResourceType.TOPIC, "torc-relay-" + region));
            }
        }
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.address()))) {
            admin.alterUserScramCredentials(users).all().get();
            admin.createAcls(rights).all().get();
            TestCluster.await("the broker knows the rights")
                    .until(() -> admin.describeAcls(AclBindingFilter.ANY)
                                    .values()
                                    .get()
                                    .size()
                            == rights.size());
        }
    }

    private static UserScramCredentialAlteration user(String name) {
        return new UserScramCredentialUpsertion(
                name, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4_096), PASSWORD);
    }

    private static AclBinding right(String user, AclOperation operation, ResourceType type, String prefix) {
        return new AclBinding(
                new ResourcePattern(type, prefix, PatternType.PREFIXED),
                new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW));
    }

    /** Writes the file for {@code --kafka-config} that the page shows. */
    Path clientFile(String user, String password, Path trusted) throws IOException {
        String page = Files.readString(Project.ROOT.resolve("docs/regions.md"));
        int start = page.indexOf("security.protocol=");
        String text = page.substring(start, page.indexOf("```", start))
                .replace("\"torc\"", '"' + user + '"')
                .replace("…", password)
                .replace("/etc/torc/kafka-ca.pem", trusted.toString());
        return Files.writeString(Files.createTempFile(home, user, ".properties"), text);
    }

    void kill() {
        broker.kill();
    }

    void start() throws IOException {
        broker = launch();
    }

    @Override
    public void close() {
        kill();
    }
}
