package dev.torc.acceptance.versions;

import dev.torc.acceptance.Build;
import dev.torc.journal.BadFrameException;
import dev.torc.journal.Effects;
import dev.torc.journal.FrameCheck;
import dev.torc.journal.JournalScan;
import dev.torc.memory.Memory;
import dev.torc.server.RunningServer;
import dev.torc.storage.FileStorage;
import dev.torc.store.Change;
import dev.torc.store.Extension;
import dev.torc.store.FormatLevel;
import dev.torc.store.Origin;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.zip.CRC32;

/**
 * Describes today's formats as text, from the running code: what it writes for the {@link Sample}, what it accepts, and
 * the fields and constants of the classes that are encoded. A section begins with its format's name and version.
 */
final class FormatDescription {
    private static final int EFFECT_HEADER = 24;

    /** A longer effect is described by its checksum. */
    private static final int SHOWN_BYTES = 56;

    private final StringBuilder text = new StringBuilder();

    private FormatDescription() {}

    /** @param home gets the folder of a server */
    static String ofToday(Path home) throws IOException, ReflectiveOperationException {
        Path folder = Files.createDirectories(home.resolve("described"));
        try (RunningServer server = RunningServer.plain(folder, "appendonly yes")) {
            Sample.write(server.client()::call, Build.THIRD.level);
        }
        Path opaque = Files.createDirectories(home.resolve("described-opaque"));
        try (RunningServer server = RunningServer.plain(opaque, "appendonly yes")) {
            Sample.writeOnly(server.client()::call, Build.FOURTH.level);
        }
        FormatDescription formats = new FormatDescription();
        formats.journal(folder.resolve("appendonlydir"));
        formats.base(folder.resolve("appendonlydir"));
        formats.others();
        formats.section("provisional mark", Build.SIXTH.level);
        formats.line(HexFormat.of()
                .formatHex(new Extension()
                        .provisionalMark(0x3BB_2CC3_D800L, 0x1A2_0000_1234L)
                        .toArray()));
        formats.line(HexFormat.of()
                .formatHex(new Extension()
                        .freshUntilMs(0x1A2_0000_1000L)
                        .provisionalMark(0x1A2_0010_1234L, 0x1A2_0000_1234L)
                        .toArray()));
        formats.section("origins", FormatLevel.ORIGINS);
        for (Origin origin : Origin.values()) {
            formats.line(origin + " " + HexFormat.of().formatHex(Extension.toArray(origin.extension())));
        }
        formats.section("opaque values", Build.FOURTH.level);
        formats.effects(opaque.resolve("appendonlydir"));
        return formats.text.toString();
    }

    private void journal(Path folder) throws IOException, ReflectiveOperationException {
        section(
                "journal",
                ByteBuffer.wrap(read(folder, "journal-*"))
                                .order(ByteOrder.LITTLE_ENDIAN)
                                .getInt(8)
                        + " with origins");
        classes("store.Change$Effect", "store.Change$Cause");
        constants("values.Operations", "[A-Z]+(?<!HEAD)");
        line("accepted effects " + acceptedEffects());
        line("accepted extensions " + acceptedExtensions());
        effects(folder);
    }

    private void effects(Path folder) throws IOException {
        try (FileStorage files = FileStorage.openForReading(folder)) {
            JournalScan.run(files, 0, (frame, length, position, next) -> {
                for (Effects effects = new Effects().of(frame); effects.hasNext(); ) {
                    long start = effects.address();
                    effects.skip();
                    byte[] effect = Memory.toArray(start, (int) (effects.address() - start));
                    line(
                            effect.length > SHOWN_BYTES
                                    ? checksum(effect)
                                    : HexFormat.of().formatHex(effect));
                }
            });
        }
    }

    /** Returns a checksum of how each pair of an effect's first two bytes is read. */
    private static String acceptedEffects() {
        StringBuilder all = new StringBuilder();
        FrameCheck check = new FrameCheck(1);
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment effect = arena.allocate(EFFECT_HEADER);
            for (int head = 0; head <= 0xFFFF; head++) {
                effect.set(ValueLayout.JAVA_SHORT, 0, (short) head);
                try {
                    check.effects(effect.address(), EFFECT_HEADER);
                    Change read =
                            new Effects().of(effect.address(), EFFECT_HEADER).next();
                    all.append(List.of(head, read.effect(), read.cause(), read.type(), read.encoding()));
                } catch (BadFrameException e) {
                    all.append('-');
                }
            }
        }
        return checksum(all.toString().getBytes(StandardCharsets.US_ASCII));
    }

    /** Returns a checksum of the lengths that each combination of an extension's flags may have. */
    private static String acceptedExtensions() {
        byte[] accepted = new byte[1 << 16];
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment extension = arena.allocate(256);
            for (int head = 0; head < accepted.length; head++) {
                extension.set(ValueLayout.JAVA_SHORT, 0, (short) head);
                accepted[head] = (byte) (Extension.isWellFormed(extension.address(), head & 0xFF) ? 1 : 0);
            }
        }
        return checksum(accepted);
    }

    private void base(Path folder) throws IOException, ReflectiveOperationException {
        section("base", new String(read(folder, "base-*"), 0, 9, StandardCharsets.US_ASCII));
        String ofVersion2 = "SIGNATURE_2|DICTIONARIES|COMPRESSED|DICTIONARY";
        constants("snapshot.EntryFile", "(?!(SIGNATURE_3|" + ofVersion2 + ")$).*");
        section("base", field("snapshot.EntryFile", "SIGNATURE_2"));
        constants("snapshot.EntryFile", ofVersion2);
        section("base", field("snapshot.EntryFile", "SIGNATURE_3"));
        constants("store.compression.StoredForm", "TRAILER_BYTES|MAX_LENGTH|STRONG");
        section("dump", field("snapshot.rdb.Rdb", "VERSION"));
        constants("snapshot.rdb.Rdb", "(?!.*_(MAX|BYTES)$).*");
    }

    private void others() throws ReflectiveOperationException {
        section("links", FormatLevel.CURRENT);
        classes("links.MessageType", "links.FollowRequest", "links.FetchRequest", "links.Start", "links.Start$Mode");
        classes("links.Heartbeat", "links.Heartbeat$Reads", "links.Changes");

        // GoldenFilesTest compares the bytes of the following formats with those of each release.
        section("coordination tree", FormatLevel.CURRENT);
        constants("topology.Paths", ".*");
        classes("topology.Node", "topology.Shard", "topology.Shard$State", "topology.Move", "topology.Marks");
        classes("topology.Lease", "topology.Lease$State", "topology.Request", "topology.Request$Kind");
        classes("topology.SharedSettings", "topology.FailedNodes", "topology.NodeFormats", "topology.Pulse");
        classes("topology.Lineage", "topology.Lineage$Gap", "topology.Lineage$Evidence");

        section("regions", 7); // the last level that has changed them
        classes("relay.Event");
        constants("commands.feature.region.state.StateFormat", "(?!.*_MAX$).*");

        section("backup", field("backup.Manifest", "FIRST"));
        classes("backup.Manifest", "backup.Manifest$Entry");
    }

    private void section(String format, Object version) {
        line("\n# " + format + ": " + version);
    }

    private void line(String line) {
        text.append(line).append('\n');
    }

    /** Describes enums by their constants, records by their fields, and sealed types by their records. */
    private void classes(String... names) throws ClassNotFoundException {
        for (String name : names) {
            line(describe(Class.forName("dev.torc." + name)));
        }
    }

    private static String describe(Class<?> type) {
        if (type.isSealed() && !type.isEnum()) {
            return Arrays.stream(type.getPermittedSubclasses())
                    .map(FormatDescription::describe)
                    .sorted()
                    .collect(Collectors.joining("\n"));
        }
        List<?> parts = type.isEnum()
                ? List.of(type.getEnumConstants())
                : Arrays.stream(type.getRecordComponents())
                        .map(part -> part.getType().getSimpleName())
                        .toList();
        return type.getSimpleName() + " " + parts;
    }

    /** Describes the values of a class's constants whose names match. Names are left out, as they may change. */
    private void constants(String name, String names) throws ReflectiveOperationException {
        List<String> values = new ArrayList<>();
        for (Field field : Class.forName("dev.torc." + name).getDeclaredFields()) {
            boolean isPlain = field.getType().isPrimitive() || field.getType() == String.class;
            if (Modifier.isStatic(field.getModifiers())
                    && isPlain
                    && field.getName().matches(names)) {
                values.add(String.valueOf(field(name, field.getName())));
            }
        }
        line(name.substring(name.lastIndexOf('.') + 1) + " "
                + values.stream().sorted().toList());
    }

    private static Object field(String type, String name) throws ReflectiveOperationException {
        Field field = Class.forName("dev.torc." + type).getDeclaredField(name);
        field.setAccessible(true);
        return field.get(null);
    }

    private static byte[] read(Path folder, String glob) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, glob)) {
            return Files.readAllBytes(files.iterator().next());
        }
    }

    private static String checksum(byte[] bytes) {
        CRC32 crc = new CRC32();
        crc.update(bytes);
        return bytes.length + " bytes, CRC-32 " + Long.toHexString(crc.getValue());
    }
}
