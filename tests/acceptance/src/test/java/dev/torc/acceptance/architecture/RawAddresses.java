package dev.torc.acceptance.architecture;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaFieldAccess;
import dev.torc.memory.NativeBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Who may use memory without a check of its bounds. All others use {@code NativeBuffer}, {@code MemoryRange} and the
 * store's methods that return arrays. A name stands for a class, or for a package without its subpackages.
 */
final class RawAddresses {
    /** Those who may read and write through {@code Memory}. */
    static final List<String> MEMORY_USERS = names("""
            # The store.
            memory values values.json values.opaque values.stream store store.compression store.eviction store.hashing tier
            store.ssd.SsdReader store.ssd.OffloadedStringReader store.tags.TagTable store.tags.TagReach
            store.prefixes.NameParts
            # Search indexes, which lie beside the store.
            search.document search.index search.terms search.vector
            # A request's way from the socket to its handler and back, in a server and in the proxy.
            transport.epoll transport.netty transport.tls
            protocol.request protocol.reply protocol.text protocol.memcached
            protocol.client server.session server.hosting proxy.client proxy.link proxy.topology
            proxy.resp proxy.merge proxy.hotkeys proxy.memcached
            commands.call commands.call.spec commands.call.client commands.execution commands.feature.users
            commands.feature.events commands.feature.blocking commands.feature.tracking commands.feature.stats
            commands.feature.shield commands.feature.combinations
            # The handlers of data.
            commands.data.bitmap commands.data.collection commands.data.hash commands.data.hyperloglog
            commands.data.geo commands.data.key commands.data.list commands.data.stream
            commands.data.string commands.feature.caching commands.feature.memcached commands.feature.scripting
            # A write's way into the journal and to replicas. The journal's files hold the same frames as its ring.
            journal links.Buffer links.Header links.Outbox
            # A request for all shards. The transport's handlers take and give addresses.
            links.LineConnection transport.Pipe
            # A snapshot copies records while requests wait for their lock.
            snapshot.Copies
            # RESTORE's checksum, compression and decoders, which a start uses too. They check each length themselves.
            snapshot.rdb.FastLzf
            snapshot.rdb.Crc64 snapshot.rdb.Lzf snapshot.rdb.RdbInput snapshot.rdb.RdbReader snapshot.rdb.RdbString
            snapshot.rdb.CollectionReader snapshot.rdb.PackedStrings snapshot.rdb.ScoreText snapshot.rdb.StreamReader
            """);

    /** Those who may use an arena, or turn a segment into an address and back: they hand memory to the system. */
    static final List<String> SEGMENT_USERS = names("""
            memory transport.epoll.Libc tier.FileDrive storage.ChannelFile storage.DirectFile storage.UncachedPieces
            server.BootTimeClock app.process.SystemdNotice commands.data.geo.Trigonometry
            # signal() takes the address of a function.
            app.process.Signals
            # The JDK's CRC32C takes a buffer.
            journal.Checksum tier.Entry
            # The load generator passes its sockets' buffers to the protocol's code.
            load.traffic.Routes load.wire.ReplyCounter
            """);

    static final Pattern MEMORY = Pattern.compile("dev.torc.memory.Memory\\.\\w+");

    static final Pattern SEGMENTS =
            Pattern.compile("java.lang.foreign.(Arena\\.\\w+|MemorySegment.(address|ofAddress|reinterpret))");

    /** The garbage collector frees such memory while an address of it is still in use. */
    static final Pattern AUTOMATIC_ARENA = Pattern.compile("java.lang.foreign.Arena.ofAuto");

    private RawAddresses() {}

    private static List<String> names(String text) {
        return text.lines()
                .filter(line -> !line.startsWith("#"))
                .flatMap(line -> Arrays.stream(line.split(" ")))
                .map(name -> "dev.torc." + name)
                .toList();
    }

    /**
     * Returns who calls one of these methods: by its name in the list, or otherwise by its outermost class. So the
     * result equals the list only if the list neither lacks a user nor has a name too many.
     */
    static Set<String> users(JavaClasses classes, Pattern methods, List<String> list) {
        return classes.stream()
                .filter(type -> type.getAccessesFromSelf().stream().anyMatch(access -> calls(access, methods)))
                .map(type -> list.contains(type.getPackageName()) ? type.getPackageName() : outermost(type))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean calls(JavaAccess<?> access, Pattern methods) {
        return methods.matcher(access.getTargetOwner().getName() + "." + access.getName())
                .matches();
    }

    private static String outermost(JavaClass type) {
        return type.getName().replaceFirst("\\$.*", "");
    }

    /** Returns the methods that make an automatic buffer, and do not store it in a field in the same line. */
    static List<String> droppedBuffers(JavaClasses classes) {
        Pattern automatic = Pattern.compile("dev.torc.memory.NativeBuffer.automatic");
        return classes.stream()
                .flatMap(type -> type.getAccessesFromSelf().stream())
                .filter(access -> calls(access, automatic))
                .filter(made -> storedBuffers(made).noneMatch(stored -> stored.getLineNumber() == made.getLineNumber()))
                .map(made -> made.getOrigin().getFullName())
                .toList();
    }

    private static Stream<JavaFieldAccess> storedBuffers(JavaAccess<?> beside) {
        return beside.getOrigin().getFieldAccesses().stream()
                .filter(access -> access.getAccessType() == JavaFieldAccess.AccessType.SET)
                .filter(access -> access.getTarget().getRawType().isEquivalentTo(NativeBuffer.class));
    }
}
