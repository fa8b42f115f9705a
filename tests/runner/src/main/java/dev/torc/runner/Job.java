package dev.torc.runner;

/**
 * One test class to run.
 *
 * @param methods a regular expression for the names of the methods to run
 * @param expectedMs the class's wall time in an earlier run
 */
record Job(TestModule module, String className, String methods, long expectedMs) {
    String simpleName() {
        return className.substring(className.lastIndexOf('.') + 1);
    }
}
