package dev.torc.app.up;

import java.io.IOException;

/** The node's redis.conf. */
record NodeFile(UpOptions options, UpDirectory directory) {
    /** @param wiring the addresses, passwords and certificates that connect the node to its cluster */
    void write(String wiring) throws IOException {
        MemoryPlan plan = new MemoryPlan(options);
        UpDirectory.write(directory.nodeConfig(), """
                # 'torc up' rewrites this file. Use 'torc cluster config set', or --node for this machine.
                %s
                cluster-multi-slot-commands yes
                cluster-databases 16
                cluster-whole-databases 4
                appendonly yes
                save ""
                maxmemory-policy volatile-cache
                enable-config-rewrite no
                maxmemory-capacity %d
                %s
                %s""".formatted(
                        wiring,
                        plan.sizedSettings().memory.maxMemory.defaultValue(),
                        plan.nodeBuffers() + (options.hasLocalReads ? "\nlocal-reads yes" : ""),
                        String.join("\n", options.nodeSettings)));
    }
}
