package dev.torc.commands.feature.search;

/** The FT commands that ask all shards. */
enum Question {
    SEARCH,
    AGGREGATE,
    INFO
}
