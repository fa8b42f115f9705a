package dev.torc.runner;

/**
 * Classes of one module that share their JVMs. Most modules have a single lane.
 *
 * @param maxJvms how many of the classes may run at a time
 * @param compiler the highest tier of the JIT compiler
 */
record Lane(TestModule module, int maxJvms, int compiler) {}
