package dev.torc.sql.engine;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Array;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ParameterMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLClientInfoException;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.sql.Struct;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Stands before each JDBC object of Calcite, so that only an {@link SQLException} leaves it. Calcite throws unchecked
 * exceptions for what it does not support, and errors from the code that it generates: it computes {@code 1 / 0} in a
 * class's initializer.
 */
final class JdbcGuard implements InvocationHandler {
    private static final List<Class<?>> INTERFACES = List.of(
            Connection.class,
            Statement.class,
            PreparedStatement.class,
            CallableStatement.class,
            ResultSet.class,
            DatabaseMetaData.class,
            ResultSetMetaData.class,
            ParameterMetaData.class,
            Array.class,
            Struct.class);

    private final Object target;
    private final Object guarded;

    /** The guard of the object that returned this one. */
    private final @Nullable JdbcGuard parent;

    /** The guard of the object that this one returned last. */
    private @Nullable JdbcGuard child;

    private JdbcGuard(Object target, @Nullable JdbcGuard parent) {
        this.target = target;
        this.parent = parent;
        Class<?>[] interfaces =
                INTERFACES.stream().filter(type -> type.isInstance(target)).toArray(Class<?>[]::new);
        guarded = Proxy.newProxyInstance(JdbcGuard.class.getClassLoader(), interfaces, this);
    }

    static Connection of(Connection connection) {
        return (Connection) new JdbcGuard(connection, null).guarded;
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] arguments)
            throws SQLException {
        Object first = arguments == null ? null : arguments[0];
        try {
            return switch (method.getName()) {
                case "equals" ->
                    first != null
                            && Proxy.isProxyClass(first.getClass())
                            && Proxy.getInvocationHandler(first) instanceof JdbcGuard other
                            && target.equals(other.target);
                case "unwrap" ->
                    first instanceof Class<?> type && type.isInstance(proxy) ? proxy : method.invoke(target, arguments);
                case "commit", "rollback" -> arguments == null ? endTransaction() : method.invoke(target, arguments);
                default -> guard(method.invoke(target, arguments));
            };
        } catch (InvocationTargetException e) {
            throw checked(method, e.getTargetException());
        } catch (IllegalAccessException e) {
            throw checked(method, e);
        }
    }

    /** Queries change nothing, so a transaction has nothing to keep or to undo. */
    private @Nullable Object endTransaction() throws SQLException {
        Connection connection = (Connection) target;
        if (connection.isClosed()) {
            throw new SQLException("the connection is closed", "08003");
        }
        if (connection.getAutoCommit()) {
            throw new SQLException(
                    "no transaction to end in auto-commit mode (expected: setAutoCommit(false))", "25000");
        }
        return null;
    }

    @SuppressWarnings("ReferenceEquality") // The same object of Calcite gets the same guard.
    private @Nullable Object guard(@Nullable Object result) {
        if (!(result instanceof java.sql.Wrapper || result instanceof Array || result instanceof Struct)) {
            return result;
        }
        for (JdbcGuard known = this; known != null; known = known.parent) {
            if (known.target == result) {
                return known.guarded;
            }
        }
        if (child == null || child.target != result) {
            child = new JdbcGuard(result, this);
        }
        return child.guarded;
    }

    private static SQLException checked(Method method, Throwable failure) {
        if (method.getName().equals("setClientInfo") && !(failure instanceof SQLClientInfoException)) {
            return new SQLClientInfoException(Engine.reason(failure), Map.of(), failure);
        }
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof ArithmeticException || cause instanceof NumberFormatException) {
            return new SQLDataException(Engine.reason(failure), "22000", failure);
        }
        if (failure instanceof SQLException known) {
            return known;
        }
        return cause instanceof UnsupportedOperationException
                ? new SQLFeatureNotSupportedException(method.getName() + " is not supported", "0A000", failure)
                : new SQLException(Engine.reason(failure), failure);
    }
}
