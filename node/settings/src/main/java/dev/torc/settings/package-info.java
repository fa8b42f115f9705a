/**
 * Settings: the names and values of redis.conf, and Torc's own.
 *
 * <p>{@link dev.torc.settings.Settings} is the registry. Its fields are groups of settings
 * ({@link dev.torc.settings.NetworkSettings} …) with a field for each setting, so a reader holds the setting itself.
 * Texts are Latin-1 strings, one byte per character. Nothing here opens a file or makes a system call.
 */
@NullMarked
package dev.torc.settings;

import org.jspecify.annotations.NullMarked;
