package dev.torc.commands.feature.events;

public record ChangedKey(int db, byte[] name) {}
