package dev.torc.commands.feature.server.info;

import dev.torc.commands.call.environment.ServerProcess;
import dev.torc.commands.call.spec.RedisVersion;
import dev.torc.store.FormatLevel;

/** INFO's sections about the process and its processor time. */
final class ProcessSections {
    private static final double MICROS_A_SECOND = 1e6;
    private static final int CPU_DIGITS = 6;
    private static final int SECONDS_A_DAY = 86_400;
    private static final int LRU_CLOCK_BITS = 24;

    private ProcessSections() {}

    static void server(InfoSource now, InfoText out) {
        ServerProcess process = now.process();
        out.section("Server");
        out.field("redis_version", RedisVersion.toldBy(now.settings()))
                .field("redis_git_sha1", "00000000")
                .field("redis_git_dirty", 0)
                .field("redis_build_id", "0")
                .field("torc_version", process.version())
                .field("torc_commit", process.commit())
                .field("torc_format_level", FormatLevel.CURRENT)
                .field("redis_mode", now.server().mode())
                .field("os", process.operatingSystem())
                .field("arch_bits", 64)
                .field("monotonic_clock", "System.nanoTime")
                .field("multiplexing_api", process.transport())
                .field("atomicvar_api", "java-varhandle")
                .field("gcc_version", "0.0.0")
                .field("java_version", System.getProperty("java.version", ""))
                .field("process_id", process.pid())
                .field("process_supervised", "no")
                .field("run_id", process.runId())
                .field("tcp_port", process.port())
                .field("server_time_usec", now.server().wallMicros())
                .field("uptime_in_seconds", now.uptimeSeconds())
                .field("uptime_in_days", now.uptimeSeconds() / SECONDS_A_DAY)
                .field("hz", now.settings().server.hz.longValue())
                .field("configured_hz", now.settings().server.hz.longValue())
                .field("lru_clock", now.nowMs() / 1000 & (1 << LRU_CLOCK_BITS) - 1)
                .field("executable", process.executable())
                .field("config_file", process.configFile())
                .field("io_threads_active", 0)
                .field("event_loops", process.eventLoops())
                .field("warm", process.isWarm() ? 1 : 0);
        long shutdownInMs = process.shutdownInMs();
        if (shutdownInMs >= 0) {
            out.field("shutdown_in_milliseconds", shutdownInMs);
        }
        String zone = now.settings().cluster.zone.value();
        if (!zone.isEmpty()) {
            out.field("availability_zone", zone);
        }
        int number = 0;
        for (String listener : process.listeners()) {
            out.field("listener" + number++, listener);
        }
    }

    static void cpu(InfoSource now, InfoText out) {
        ServerProcess process = now.process();
        out.section("CPU");
        out.decimal("used_cpu_sys", process.systemCpuMicros() / MICROS_A_SECOND, CPU_DIGITS)
                .decimal("used_cpu_user", process.userCpuMicros() / MICROS_A_SECOND, CPU_DIGITS)
                .decimal("used_cpu_sys_children", 0, CPU_DIGITS)
                .decimal("used_cpu_user_children", 0, CPU_DIGITS)
                .decimal("used_cpu_sys_main_thread", process.loopSystemCpuMicros() / MICROS_A_SECOND, CPU_DIGITS)
                .decimal("used_cpu_user_main_thread", process.loopUserCpuMicros() / MICROS_A_SECOND, CPU_DIGITS);
    }
}
