package dev.torc.follow.debezium;

/** Writes JSON in the forms of Debezium. Single quotes stand for double ones. */
final class Events {
    private Events() {}

    static String json(String text) {
        return text.replace('\'', '"');
    }

    /** Returns the fields of a source block of PostgreSQL. */
    static String postgres(String prefix, String table, long timeMs) {
        return "'connector':'postgresql','name':'" + prefix + "','ts_ms':" + timeMs
                + ",'snapshot':'false','db':'shop','schema':'public','table':'" + table + "','txId':" + timeMs;
    }

    /** Returns the fields of a source block of MariaDB. */
    static String mariadb(String prefix, String table, long timeMs) {
        return "'connector':'mariadb','name':'" + prefix + "','ts_ms':" + timeMs
                + ",'snapshot':'false','db':'shop','table':'" + table + "','gtid':'0-1-" + timeMs + "'";
    }

    /** Returns a schema change of MariaDB. Debezium leaves its table empty for some statements. */
    static String statement(String prefix, String sql) {
        String quoted = sql.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
        return json("{'source':{" + mariadb(prefix, "", 1)
                        + "},'ts_ms':1,'databaseName':'shop','schemaName':null,'ddl':'")
                + quoted
                + json("','tableChanges':[]}");
    }

    /** Returns a logical message of PostgreSQL. */
    static String message(String source) {
        return json("{'op':'m','ts_ms':1,'source':{" + source + "},'message':{'prefix':'torc','content':''}}");
    }

    static String event(String op, String before, String after, String source) {
        return json("{'before':" + before + ",'after':" + after + ",'source':{" + source + "},'transaction':null,'op':'"
                + op + "','ts_ms':1}");
    }

    /** Adds a schema in which a column has a named type. */
    static String withSchema(String payload, String column, String type) {
        return json("{'schema':{'type':'struct','fields':[{'type':'struct','field':'after','fields':[{'field':'"
                + column + "','name':'" + type + "'}]}]},'payload':" + payload + "}");
    }
}
