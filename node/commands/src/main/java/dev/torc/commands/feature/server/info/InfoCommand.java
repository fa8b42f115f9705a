package dev.torc.commands.feature.server.info;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** INFO [section ...]: replies with the server's state. */
public final class InfoCommand {
    /** Writes one section with its heading. */
    @FunctionalInterface
    private interface Writer {
        void write(InfoSource now, InfoText out);
    }

    /** @param byDefault whether INFO without arguments shows it */
    private record Section(String name, boolean byDefault, Writer writer) {}

    /** The sections in Redis's order. */
    private static final List<Section> SECTIONS = List.of(
            new Section("server", true, ProcessSections::server),
            new Section("clients", true, ClientsSection::clients),
            new Section("memory", true, MemorySection::memory),
            new Section("persistence", true, PersistenceSection::persistence),
            new Section("stats", true, StatsSection::stats),
            new Section("replication", true, ReplicationSection::replication),
            new Section("cpu", true, ProcessSections::cpu),
            new Section("modules", true, RestingSections::modules),
            new Section("commandstats", false, CommandSections::commandStats),
            new Section("errorstats", true, CommandSections::errorStats),
            new Section("latencystats", false, CommandSections::latencyStats),
            new Section("cluster", true, RestingSections::cluster),
            new Section("regions", true, RegionsSection::regions),
            new Section("ssd", true, SsdSection::ssd),
            new Section("curve", false, CurveSection::curve),
            new Section("keyspace", true, KeyspaceSection::keyspace),
            new Section("objectives", true, Objectives::section));

    private InfoCommand() {}

    public static void info(Call call) {
        Set<String> wanted = new HashSet<>();
        for (int i = 1; i < call.count(); i++) {
            wanted.add(call.text(i).toLowerCase(Locale.ROOT));
        }
        if (call.count() == 1) {
            wanted.add("default");
        }
        if (wanted.contains("module_list")) {
            wanted.add("modules");
        }
        String text = read(call.server(), wanted, call.nowMs()).toString();
        call.reply().verbatim("txt", text.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Returns all fields of all sections. */
    public static InfoText all(ServerState server, long nowMs) {
        return read(server, Set.of("all"), nowMs);
    }

    /** @param wanted names of sections in lower case, or default, all, everything; unknown names are ignored */
    private static InfoText read(ServerState server, Set<String> wanted, long nowMs) {
        boolean all = wanted.contains("all") || wanted.contains("everything");
        boolean byDefault = wanted.contains("default");
        InfoSource now = new InfoSource(server, nowMs);
        InfoText out = new InfoText();
        for (Section section : SECTIONS) {
            if (all || byDefault && section.byDefault || wanted.contains(section.name)) {
                section.writer.write(now, out);
            }
        }
        return out;
    }
}
