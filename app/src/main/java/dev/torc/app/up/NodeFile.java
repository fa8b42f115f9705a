package dev.torc.app.up;

import dev.torc.settings.Settings;
import java.io.IOException;

/** The node's redis.conf. */
record NodeFile(UpOptions options, UpDirectory directory) {
    /** @param wiring the addresses, passwords and certificates that connect the node to its cluster */
    void write(String wiring) throws IOException {
        Settings sized = new MemoryPlan(options).sizedSettings();
        UpDirectory.write(directory.nodeConfig(), """
                # 'torc up' rewrites this file. Use its option --node to change a setting.
                %s
                cluster-multi-slot-commands yes
                cluster-databases 16
                cluster-whole-databases 4
                appendonly yes
                save ""
                maxmemory-policy allkeys-tinylfu
                maxmemory %d
                network-memory %d
                %s""".formatted(
                        wiring,
                        sized.memory.maxMemory.longValue(),
                        sized.network.networkMemory.longValue(),
                        String.join("\n", options.nodeSettings)));
    }
}
