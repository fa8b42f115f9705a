/**
 * Programs that use Java's libraries for search by meaning, as an application does. Each takes the server's URL, checks
 * the results itself, and prints "done" at its end.
 */
package dev.torc.ai;
