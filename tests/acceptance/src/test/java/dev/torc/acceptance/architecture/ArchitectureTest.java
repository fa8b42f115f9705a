package dev.torc.acceptance.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.stream.Collectors.toCollection;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.library.Architectures.LayeredArchitecture;
import dev.torc.acceptance.Project;
import dev.torc.acceptance.architecture.offender.AddressKeeper;
import dev.torc.acceptance.architecture.offender.ThreadStarter;
import dev.torc.memory.NativeBuffer;
import dev.torc.settings.Setting;
import dev.torc.settings.SettingGroup;
import dev.torc.transport.Transports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ArchitectureTest {
    private static final Pattern MODULE = Pattern.compile("<module>(.+?)</module>");
    private static final String[] PURE_PACKAGES = {
        "dev.torc.memory..",
        "dev.torc.values..",
        "dev.torc.store..",
        "dev.torc.journal..",
        "dev.torc.snapshot..",
        "dev.torc.search..",
        "dev.torc.protocol..",
        "dev.torc.script..",
        "dev.torc.settings..",
        "dev.torc.commands..",
        "dev.torc.topology.."
    };

    /** Classes that put together the subpackages of their package, although these use it. */
    private static final DescribedPredicate<JavaClass> COMPOSERS = belongToAnyOf(Transports.class);

    private static JavaClasses main;
    private static JavaClasses offenders;

    @BeforeAll
    static void importClasses() throws IOException {
        // By folder: finding a package would search every jar of the class path, for seconds.
        main = new ClassFileImporter().importPaths(compiledModules());
        offenders = new ClassFileImporter().importPackages(ThreadStarter.class.getPackageName());
    }

    @Test
    void arrowsBetweenFoldersRunDownward() {
        folders().check(main);
    }

    @Test
    void arrowsBetweenPackagesOfAFolderRunDownward() {
        storage().check(main);
        wire().check(main);
        node().check(main);
        cluster().check(main);
        tools().check(main);
        services().check(main);
    }

    @Test
    void arrowsBetweenLayersOfCommandsRunDownward() {
        commands().check(main);
    }

    @Test
    void admissionKnowsNoFeature() {
        noClasses()
                .that()
                .haveFullyQualifiedName("dev.torc.commands.execution.Admission")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("dev.torc.commands.feature..", "dev.torc.store..")
                .check(main);
    }

    /** {@code RoomsTest} holds the arrows within {@code dev.torc.store} itself. */
    @Test
    void arrowsBetweenPackagesOfTheStoreRunDownward() {
        store().check(main);
    }

    /** The tables are public only because the store's own package uses them. */
    @Test
    void onlyTheStoreUsesTheTablesOfTags() {
        assertThat(accessesFrom(resideOutsideOfPackages("dev.torc.store.."))
                        .filter(target -> target.startsWith("dev.torc.store.tags.")))
                .isNotEmpty()
                .allMatch(target ->
                        target.matches(".*[.](TagReach|TagFigures|TagSweeps.sweepSoon|TagSweeps.isSwept)[.(].*"));
    }

    /** {@code ValueLookup} decides how a value is read. */
    @Test
    void commandsDoNotAskWhetherAValueIsCompressed() {
        assertThat(accessesFrom(resideInAPackage("dev.torc.commands.."))
                        .filter(target -> target.startsWith("dev.torc.store.Record.")))
                .isNotEmpty()
                .noneMatch(target -> target.matches(".*(isCompressed|storedLength).*"));
    }

    private static Stream<String> accessesFrom(DescribedPredicate<JavaClass> origin) {
        return main.stream()
                .filter(origin)
                .flatMap(type -> type.getAccessesFromSelf().stream())
                .map(access -> access.getTarget().getFullName())
                .distinct();
    }

    @Test
    void arrowsBetweenPackagesOfSearchRunDownward() {
        search().check(main);
    }

    @Test
    void arrowsBetweenPartsOfTheProxyRunDownward() {
        proxy().check(main);
    }

    /** A start opens the jars of the class path, and Calcite brings dozens. */
    @Test
    void calciteIsNotOnTheClassPathOfServers() {
        assertThat(getClass().getResource("/dev/torc/sql/SqlCommand.class")).isNotNull();
        assertThat(getClass().getResource("/org/apache/calcite/DataContext.class"))
                .isNull();
    }

    @Test
    void packagesHaveNoCycles() {
        slices().matching("dev.torc.(**)")
                .should()
                .beFreeOfCycles()
                .ignoreDependency(COMPOSERS, alwaysTrue())
                .check(main);
    }

    @ParameterizedTest
    @MethodSource("dev.torc.acceptance.architecture.Purity#all")
    void purePackagesReachForNothingThatIsHandedIn(Purity purity) {
        purity.ruleFor(PURE_PACKAGES).check(main);
    }

    @ParameterizedTest
    @MethodSource("dev.torc.acceptance.architecture.Purity#all")
    void eachRuleFindsItsOffender(Purity purity) {
        Map<Purity, List<String>> expected = Map.of(
                Purity.NO_THREADS,
                        List.of("ThreadStarter.byConstructor", "ThreadStarter.virtual", "ThreadStarter.byStream"),
                Purity.NO_CLOCK, List.of("ClockReader.byCall", "ClockReader.byReference"),
                Purity.NO_RANDOM, List.of("DiceThrower.unseeded"),
                Purity.NO_NETWORK, List.of("Caller.home"),
                Purity.NO_FILES, List.of("FileReader.read"));

        String report = String.join(
                "\n",
                purity.ruleFor("..offender..")
                        .evaluate(offenders)
                        .getFailureReport()
                        .getDetails());

        assertThat(report).contains(expected.get(purity));
        assertThat(report).doesNotContain("DiceThrower.seeded");
    }

    @Test
    void peoplesTextHasOneReader() {
        assertThat(TextReading.readers(main))
                .as("read what people save with TextFile; add a reader of anything else to TextReading.ALLOWED")
                .containsExactlyInAnyOrderElementsOf(TextReading.ALLOWED.keySet());
    }

    @Test
    void rawAddressesBelongToTheHotPath() {
        assertThat(RawAddresses.users(main, RawAddresses.MEMORY, RawAddresses.MEMORY_USERS))
                .as("off the path of a request, use NativeBuffer, MemoryRange or a method that returns an array")
                .containsExactlyInAnyOrderElementsOf(RawAddresses.MEMORY_USERS);
        assertThat(RawAddresses.users(main, RawAddresses.SEGMENTS, RawAddresses.SEGMENT_USERS))
                .as("take memory from NativeBuffer, which has guard words")
                .containsExactlyInAnyOrderElementsOf(RawAddresses.SEGMENT_USERS);
    }

    @Test
    void noAddressOutlivesMemoryThatTheGarbageCollectorFrees() {
        assertThat(RawAddresses.users(main, RawAddresses.AUTOMATIC_ARENA, List.of()))
                .as("use NativeBuffer.automatic; the clock keeps its segment, and reads the result through it")
                .containsExactly(NativeBuffer.class.getName(), "dev.torc.server.BootTimeClock");
        assertThat(RawAddresses.droppedBuffers(main))
                .as("keep an automatic buffer in a field")
                .isEmpty();
    }

    @Test
    void theRulesAboutAddressesFindTheirOffender() {
        String offender = AddressKeeper.class.getName();
        for (Pattern methods : List.of(RawAddresses.MEMORY, RawAddresses.SEGMENTS, RawAddresses.AUTOMATIC_ARENA)) {
            assertThat(RawAddresses.users(offenders, methods, List.of())).containsExactly(offender);
        }
        assertThat(RawAddresses.droppedBuffers(offenders)).containsExactly(offender + ".dropBuffer()");
    }

    @Test
    void thePartsOfTheClientsStoreDoNotUseIt() {
        for (String part : List.of("MultiFetch", "Lookup", "ValueReader")) {
            assertThat(main.get("dev.torc.client." + part).getDirectDependenciesFromSelf())
                    .noneMatch(use -> use.getTargetClass().getName().startsWith("dev.torc.client.RemoteStore"));
        }
    }

    /** A setting that is said to do something, and that nothing reads, would be the worst kind of undocumented. */
    @Test
    void everySettingThatIsAFieldIsRead() {
        List<String> unread = main.stream()
                .filter(type -> type.isAssignableTo(SettingGroup.class))
                .flatMap(group -> group.getFields().stream())
                .filter(field -> field.getRawType().isAssignableTo(Setting.class))
                .filter(field -> field.getAccessesToSelf().stream()
                        .allMatch(access -> access.getOriginOwner().equals(field.getOwner())))
                .map(JavaField::getFullName)
                .toList();
        assertThat(unread).isEmpty();
        assertThat(main.get(SettingGroup.class).getAllSubclasses())
                .as("groups looked at")
                .hasSizeGreaterThan(5);
    }

    @Test
    void everyPackageIsNullMarkedAndExplained() {
        TreeSet<String> unmarked = main.stream()
                .map(JavaClass::getPackage)
                .filter(p -> p.tryGetAnnotationOfType(NullMarked.class).isEmpty())
                .map(p -> p.getName())
                .collect(toCollection(TreeSet::new));

        assertThat(unmarked)
                .as("packages without a package-info.java that says @NullMarked")
                .isEmpty();
    }

    /**
     * Returns the classes of the modules that Maven builds before this one. It builds the examples and the client's
     * modules for frameworks at the same time, so their classes may be missing or old.
     */
    private static List<Path> compiledModules() throws IOException {
        Stream<String> ofServer = MODULE.matcher(Files.readString(Project.ROOT.resolve("pom.xml")))
                .results()
                .map(module -> module.group(1))
                .filter(module -> !module.matches("client|examples/.*|tests/.*"));
        List<Path> folders = Stream.concat(ofServer, Stream.of("client/core", "tests/peers"))
                .map(module -> Project.ROOT.resolve(module).resolve("target/classes"))
                .toList();
        assertThat(folders).allSatisfy(folder -> assertThat(folder).isDirectory());
        return folders;
    }

    private static LayeredArchitecture folders() {
        return layers().ensureAllClassesAreContainedInArchitecture()
                .layer("tests")
                .definedBy("dev.torc.peers..")
                .layer("app")
                .definedBy("dev.torc.app..")
                .layer("services")
                .definedBy(
                        "dev.torc.console..",
                        "dev.torc.sql..",
                        "dev.torc.follow..",
                        "dev.torc.relay..",
                        "dev.torc.proxy..")
                .layer("tools")
                .definedBy(
                        "dev.torc.replay..",
                        "dev.torc.load..",
                        "dev.torc.plan..",
                        "dev.torc.warm..",
                        "dev.torc.sync..",
                        "dev.torc.copy..",
                        "dev.torc.backup..",
                        "dev.torc.objects..",
                        "dev.torc.savings..",
                        "dev.torc.prefixes..",
                        "dev.torc.nodes..",
                        "dev.torc.terminal..")
                .layer("cluster")
                .definedBy(
                        "dev.torc.topology..",
                        "dev.torc.coordination..",
                        "dev.torc.links..",
                        "dev.torc.feed..",
                        "dev.torc.messaging..",
                        "dev.torc.nearcache..",
                        "dev.torc.replication..",
                        "dev.torc.slots..",
                        "dev.torc.member..",
                        "dev.torc.manager..")
                .layer("client")
                .definedBy("dev.torc.client..")
                .layer("node")
                .definedBy("dev.torc.server..", "dev.torc.persistence..", "dev.torc.commands..", "dev.torc.settings..")
                .layer("lua")
                .definedBy("dev.torc.script..")
                .layer("wire")
                .definedBy("dev.torc.transport..", "dev.torc.protocol..")
                .layer("storage")
                .definedBy(
                        "dev.torc.search..",
                        "dev.torc.snapshot..",
                        "dev.torc.journal..",
                        "dev.torc.store..",
                        "dev.torc.values..",
                        "dev.torc.storage..",
                        "dev.torc.tier..",
                        "dev.torc.filelock..",
                        "dev.torc.memory..")
                .layer("common")
                .definedBy("dev.torc.text..", "dev.torc.retry..", "dev.torc.heap..")
                .whereLayer("common")
                .mayNotAccessAnyLayer()
                .whereLayer("tests")
                .mayNotBeAccessedByAnyLayer()
                .whereLayer("app")
                .mayNotBeAccessedByAnyLayer()
                .whereLayer("services")
                .mayOnlyBeAccessedByLayers("app")
                .whereLayer("tools")
                .mayOnlyBeAccessedByLayers("app", "services")
                .whereLayer("cluster")
                .mayOnlyBeAccessedByLayers("app", "services", "tools")
                .whereLayer("client")
                .mayNotBeAccessedByAnyLayer()
                .whereLayer("node")
                .mayOnlyBeAccessedByLayers("app", "services", "tools", "cluster")
                .whereLayer("lua")
                .mayOnlyBeAccessedByLayers("app", "services", "tools", "cluster", "node")
                .whereLayer("wire")
                .mayOnlyBeAccessedByLayers("app", "services", "tools", "cluster", "node")
                .whereLayer("storage")
                .mayOnlyBeAccessedByLayers("app", "services", "tools", "cluster", "node", "wire");
    }

    private static LayeredArchitecture storage() {
        return packages("search", "snapshot", "journal", "store", "values", "storage", "tier", "filelock", "memory")
                .whereLayer("search")
                .mayOnlyAccessLayers("store", "values", "memory")
                .whereLayer("snapshot")
                .mayOnlyAccessLayers("journal", "store", "values", "memory")
                .whereLayer("journal")
                .mayOnlyAccessLayers("store", "values", "storage", "memory")
                .whereLayer("store")
                .mayOnlyAccessLayers("values", "tier", "memory")
                .whereLayer("values")
                .mayOnlyAccessLayers("memory")
                .whereLayer("storage")
                .mayOnlyAccessLayers("filelock", "memory")
                .whereLayer("tier")
                .mayOnlyAccessLayers("filelock", "memory")
                .whereLayer("filelock")
                .mayNotAccessAnyLayer()
                .whereLayer("memory")
                .mayNotAccessAnyLayer();
    }

    private static LayeredArchitecture store() {
        return packages(
                        "store.marks",
                        "store.types",
                        "store.curve",
                        "store.compression",
                        "store.ssd",
                        "store.tags",
                        "store.prefixes",
                        "store.eviction",
                        "store.notes",
                        "store.lock",
                        "store.hashing")
                .layer("store")
                .definedBy("dev.torc.store")
                .whereLayer("store.marks")
                .mayNotBeAccessedByAnyLayer()
                .whereLayer("store.types")
                .mayNotBeAccessedByAnyLayer()
                .whereLayer("store.curve")
                .mayOnlyAccessLayers("store.eviction")
                .whereLayer("store.eviction")
                .mayNotAccessAnyLayer()
                .whereLayer("store.notes")
                .mayOnlyAccessLayers("store.hashing")
                .whereLayer("store.compression")
                .mayNotAccessAnyLayer()
                .whereLayer("store.ssd")
                .mayNotAccessAnyLayer()
                .whereLayer("store.tags")
                .mayOnlyAccessLayers("store.hashing")
                .whereLayer("store.prefixes")
                .mayNotAccessAnyLayer()
                .whereLayer("store.lock")
                .mayNotAccessAnyLayer()
                .whereLayer("store.hashing")
                .mayNotAccessAnyLayer();
    }

    private static LayeredArchitecture search() {
        return packages(
                        "search.request",
                        "search.index",
                        "search.terms",
                        "search.vector",
                        "search.query",
                        "search.document",
                        "search.text",
                        "search.schema")
                .whereLayer("search.request")
                .mayNotBeAccessedByAnyLayer()
                .whereLayer("search.index")
                .mayOnlyBeAccessedByLayers("search.request")
                .whereLayer("search.terms")
                .mayOnlyBeAccessedByLayers("search.index")
                .whereLayer("search.vector")
                .mayOnlyAccessLayers("search.schema")
                .whereLayer("search.document")
                .mayOnlyAccessLayers("search.text", "search.schema")
                .whereLayer("search.text")
                .mayOnlyAccessLayers("search.schema")
                .whereLayer("search.schema")
                .mayNotAccessAnyLayer();
    }

    private static LayeredArchitecture wire() {
        return packages("transport", "protocol")
                .whereLayer("transport")
                .mayNotAccessAnyLayer()
                .whereLayer("protocol")
                .mayNotAccessAnyLayer();
    }

    private static LayeredArchitecture node() {
        return packages("server", "persistence", "commands", "settings")
                .whereLayer("persistence")
                .mayOnlyAccessLayers("commands", "settings")
                .whereLayer("commands")
                .mayOnlyAccessLayers("settings")
                .whereLayer("settings")
                .mayNotAccessAnyLayer();
    }

    private static LayeredArchitecture commands() {
        String[] steering = commands("feature.server..", "feature.connection", "feature.cluster", "feature.memcached");
        return layers().layer("execution")
                .definedBy(commands("execution"))
                .layer("steering")
                .definedBy(steering)
                .layer("data")
                .definedBy(commands("data.."))
                .layer("features")
                .definedBy(resideInAPackage("dev.torc.commands.feature..").and(resideOutsideOfPackages(steering)))
                .layer("call")
                .definedBy(commands("call"))
                .layer("clients")
                .definedBy(commands("call.client", "call.environment"))
                .layer("spec")
                .definedBy(commands("call.spec", "call.state"))
                .whereLayer("execution")
                .mayNotBeAccessedByAnyLayer()
                .whereLayer("steering")
                .mayOnlyBeAccessedByLayers("execution")
                .whereLayer("data")
                .mayOnlyAccessLayers("features", "call", "clients", "spec")
                .whereLayer("features")
                .mayOnlyAccessLayers("call", "clients", "spec")
                .whereLayer("call")
                .mayOnlyAccessLayers("clients", "spec")
                .whereLayer("clients")
                .mayOnlyAccessLayers("spec")
                .whereLayer("spec")
                .mayNotAccessAnyLayer();
    }

    private static String[] commands(String... packages) {
        return Stream.of(packages).map(name -> "dev.torc.commands." + name).toArray(String[]::new);
    }

    private static LayeredArchitecture cluster() {
        return packages(
                        "topology",
                        "coordination",
                        "links",
                        "messaging",
                        "feed",
                        "nearcache",
                        "replication",
                        "slots",
                        "member",
                        "manager")
                .whereLayer("slots")
                .mayOnlyAccessLayers("replication", "feed", "links")
                .whereLayer("replication")
                .mayOnlyAccessLayers("links", "feed", "messaging", "nearcache")
                .whereLayer("nearcache")
                .mayOnlyAccessLayers("feed")
                .whereLayer("feed")
                .mayOnlyAccessLayers("links")
                .whereLayer("messaging")
                .mayOnlyAccessLayers("links")
                .whereLayer("links")
                .mayNotAccessAnyLayer()
                .whereLayer("coordination")
                .mayOnlyAccessLayers("topology")
                .whereLayer("topology")
                .mayNotAccessAnyLayer();
    }

    private static LayeredArchitecture tools() {
        return packages(
                        "replay",
                        "load",
                        "plan",
                        "warm",
                        "sync",
                        "backup",
                        "copy",
                        "objects",
                        "savings",
                        "nodes",
                        "terminal")
                .whereLayer("copy")
                .mayOnlyAccessLayers("nodes", "terminal")
                .whereLayer("replay")
                .mayOnlyAccessLayers("load", "nodes", "terminal")
                .whereLayer("load")
                .mayOnlyAccessLayers("nodes", "terminal")
                .whereLayer("plan")
                .mayOnlyAccessLayers("terminal")
                .whereLayer("objects")
                .mayNotAccessAnyLayer()
                .whereLayer("savings")
                .mayOnlyAccessLayers("nodes", "terminal")
                .whereLayer("nodes")
                .mayOnlyAccessLayers("terminal")
                .whereLayer("terminal")
                .mayNotAccessAnyLayer();
    }

    private static LayeredArchitecture services() {
        return packages("console", "sql", "follow", "relay", "proxy")
                .whereLayer("follow")
                .mayOnlyAccessLayers("relay")
                .whereLayer("console")
                .mayOnlyAccessLayers("sql")
                .whereLayer("sql")
                .mayNotAccessAnyLayer()
                .whereLayer("relay")
                .mayNotAccessAnyLayer()
                .whereLayer("proxy")
                .mayNotAccessAnyLayer();
    }

    private static LayeredArchitecture proxy() {
        return packages(
                        "proxy.client",
                        "proxy.sentinel",
                        "proxy.memcached",
                        "proxy.merge",
                        "proxy.hotkeys",
                        "proxy.zone",
                        "proxy.tenant",
                        "proxy.resp",
                        "proxy.link",
                        "proxy.topology")
                .whereLayer("proxy.memcached")
                .mayOnlyAccessLayers("proxy.merge", "proxy.resp", "proxy.link", "proxy.topology")
                .whereLayer("proxy.merge")
                .mayOnlyAccessLayers("proxy.resp", "proxy.link")
                .whereLayer("proxy.sentinel")
                .mayOnlyAccessLayers("proxy.resp", "proxy.link", "proxy.topology")
                .whereLayer("proxy.hotkeys")
                .mayOnlyAccessLayers("proxy.resp", "proxy.link", "proxy.topology")
                .whereLayer("proxy.zone")
                .mayOnlyAccessLayers("proxy.topology")
                .whereLayer("proxy.tenant")
                .mayNotAccessAnyLayer()
                .whereLayer("proxy.resp")
                .mayOnlyAccessLayers("proxy.link")
                .whereLayer("proxy.link")
                .mayOnlyAccessLayers("proxy.topology")
                .whereLayer("proxy.topology")
                .mayNotAccessAnyLayer();
    }

    /** A layer for each of these packages below dev.torc. */
    private static LayeredArchitecture packages(String... names) {
        LayeredArchitecture layers = layers();
        for (String name : names) {
            layers = layers.layer(name).definedBy("dev.torc." + name + "..");
        }
        return layers;
    }

    private static LayeredArchitecture layers() {
        return layeredArchitecture().consideringOnlyDependenciesInLayers().withOptionalLayers(true);
    }
}
