package dev.torc.commands.data.geo;

import dev.torc.protocol.reply.ErrorReply;

/** Texts of errors that commands on places send. Those of Redis have its words. */
final class GeoErrors {
    private GeoErrors() {}

    static final ErrorReply UNKNOWN_UNIT = ErrorReply.of("ERR unsupported unit provided. please use M, KM, FT, MI");

    static final ErrorReply BAD_RADIUS = ErrorReply.of("ERR need numeric radius");

    static final ErrorReply NEGATIVE_RADIUS = ErrorReply.of("ERR radius cannot be negative");

    static final ErrorReply BAD_WIDTH = ErrorReply.of("ERR need numeric width");

    static final ErrorReply BAD_HEIGHT = ErrorReply.of("ERR need numeric height");

    static final ErrorReply NEGATIVE_BOX = ErrorReply.of("ERR height or width cannot be negative");

    static final ErrorReply BAD_CORNERS_NUMBER = ErrorReply.of("ERR invalid number of vertices");

    static final ErrorReply TOO_FEW_CORNERS = ErrorReply.of("ERR GEOSEARCH BYPOLYGON must have at least 3 vertices");

    static final ErrorReply NO_SUCH_PLACE = ErrorReply.of("ERR could not decode requested zset member");

    static final ErrorReply GEO_COUNT_NOT_POSITIVE = ErrorReply.of("ERR COUNT must be > 0");

    static final ErrorReply ANY_WITHOUT_COUNT = ErrorReply.of("ERR the ANY argument requires COUNT argument");
}
