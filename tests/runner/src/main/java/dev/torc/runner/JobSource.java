package dev.torc.runner;

import static java.util.stream.Collectors.joining;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/** Finds the selected test classes of each module as soon as Maven has compiled it. */
final class JobSource {
    private final Options options;
    private final Times times;
    private final List<String> awaited;
    private boolean isCompiling = true;
    private boolean hasFailed;

    JobSource(Options options, Times times) {
        this.options = options;
        this.times = times;
        this.awaited = new ArrayList<>(options.modules());
    }

    /** Whether a later {@link #poll} may find more. */
    boolean isCompiling() {
        return isCompiling;
    }

    boolean hasFailed() {
        return hasFailed;
    }

    /** Returns the jobs of the modules that have become ready since the last call. */
    List<Job> poll() throws IOException {
        // scripts/test.sh writes Maven's exit code there. It is read first, so that the last modules are not missed.
        String status =
                Files.readString(options.root().resolve(".torc/build.status")).strip();
        isCompiling = status.isEmpty();
        hasFailed = !isCompiling && !status.equals("0");
        List<Job> jobs = new ArrayList<>();
        for (String name : List.copyOf(awaited)) {
            if (isReady(name)) {
                awaited.remove(name);
                select(TestModule.read(options, name), jobs);
            }
        }
        return jobs;
    }

    /** Maven writes a module's class path last. A file that is less than a second old may still be incomplete. */
    private boolean isReady(String module) {
        File file = options.root()
                .resolve(module)
                .resolve(TestModule.CLASS_PATH_FILE)
                .toFile();
        return file.exists() && (!isCompiling || System.currentTimeMillis() - file.lastModified() > 1000);
    }

    private void select(TestModule module, List<Job> jobs) throws IOException {
        if (module.isLarge() && options.size() == Size.QUICK) {
            return;
        }
        for (String className : module.classes()) {
            String methods = options.names().stream()
                    .filter(name -> name.matchesClass(className))
                    .map(TestName::methods)
                    .collect(joining("|"));
            if (!methods.isEmpty()) {
                jobs.add(new Job(
                        module.laneOf(className),
                        className,
                        methods,
                        times.expectedMs(options.size(), module, className)));
            }
        }
    }
}
