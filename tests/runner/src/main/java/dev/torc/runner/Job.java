package dev.torc.runner;

/**
 * One test class to run.
 *
 * @param methods a regular expression for the names of the methods to run
 * @param expectedMs the class's wall time in an earlier run
 */
record Job(Lane lane, String className, String methods, long expectedMs) {
    TestModule module() {
        return lane.module();
    }

    String simpleName() {
        return className.substring(className.lastIndexOf('.') + 1);
    }
}
