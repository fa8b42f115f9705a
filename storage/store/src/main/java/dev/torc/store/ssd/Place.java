package dev.torc.store.ssd;

/** Where an offloaded value is on the SSD, and which key it belongs to. */
public record Place(int db, long hash, long position, int length) {}
