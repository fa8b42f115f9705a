package dev.torc.load.traffic;

/** Chooses the index of the next key, from 0 to the number of keys, exclusive. Only one thread may use a chooser. */
@FunctionalInterface
public interface KeyChooser {
    long next();
}
