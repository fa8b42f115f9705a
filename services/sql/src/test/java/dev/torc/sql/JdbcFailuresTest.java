package dev.torc.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.peers.Large;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.sql.Array;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.Driver;
import java.sql.ParameterMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.sql.Struct;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Nothing but an SQLException leaves a method of JDBC. */
@Large
class JdbcFailuresTest extends WithShop {
    private static final Set<String> ENDINGS = Set.of("close", "abort", "free", "closeOnCompletion");

    private final Set<String> escaped = new TreeSet<>();
    private int calls;

    @Test
    void eachMethodOfEachInterfaceThrowsOnlySqlExceptions() throws Exception {
        Connection connection = shop.connect("");
        PreparedStatement prepared = connection.prepareStatement("select key from keys where key = ?");
        ResultSet rows = connection.createStatement().executeQuery("select 'a', array[1], row(1, 2)");
        rows.next();
        List<Runnable> walks = new ArrayList<>();
        add(walks, Array.class, rows.getArray(2));
        add(walks, Struct.class, (Struct) rows.getObject(3));
        add(walks, ResultSetMetaData.class, rows.getMetaData());
        add(walks, ResultSet.class, rows);
        add(walks, ParameterMetaData.class, prepared.getParameterMetaData());
        add(walks, PreparedStatement.class, prepared);
        add(walks, Statement.class, connection.createStatement());
        add(walks, DatabaseMetaData.class, connection.getMetaData());
        add(walks, Connection.class, connection);
        add(walks, Driver.class, new TorcDriver());

        walks.forEach(Runnable::run);
        connection.close();
        walks.forEach(Runnable::run);

        assertThat(escaped).isEmpty();
        assertThat(calls).isGreaterThan(3_000);
    }

    private <T> void add(List<Runnable> walks, Class<T> type, T target) {
        walks.add(() -> Arrays.stream(type.getMethods())
                .filter(method -> !Modifier.isStatic(method.getModifiers()))
                .sorted(java.util.Comparator.comparing((Method method) -> ENDINGS.contains(method.getName()))
                        .thenComparing(Method::toString))
                .forEach(method -> List.of(1, 0, -1).forEach(number -> call(target, method, number))));
    }

    private void call(Object target, Method method, int number) {
        calls++;
        try {
            method.invoke(
                    target,
                    Arrays.stream(method.getParameterTypes())
                            .map(type -> argument(type, number))
                            .toArray());
        } catch (InvocationTargetException e) {
            if (!(e.getCause() instanceof SQLException)) {
                escaped.add(method.getDeclaringClass().getSimpleName() + "." + method.getName() + ": "
                        + e.getCause().getClass().getSimpleName());
            }
        } catch (IllegalAccessException e) {
            throw new AssertionError(e);
        }
    }

    private static @Nullable Object argument(Class<?> type, int number) {
        if (type == boolean.class) {
            return number > 0;
        }
        if (type.isPrimitive()) {
            return (byte) number;
        }
        if (number == 0) {
            return null;
        }
        if (type.isArray()) {
            return java.lang.reflect.Array.newInstance(type.componentType(), 1);
        }
        return type == Class.class ? Integer.class : type.isInstance("") ? number > 0 ? "select 1 / 0" : "(" : null;
    }

    @Test
    void aFailedCalculationSaysWhy() {
        for (String sql : List.of("select 1 / 0", "select 1 / (age - 30) from \"user:*\"")) {
            assertThatThrownBy(() -> shop.query("", sql))
                    .isInstanceOf(SQLDataException.class)
                    .hasMessageContaining("zero");
        }
    }

    @Test
    void aTransactionOfQueriesCanEnd() throws SQLException {
        Connection connection = shop.connect("");
        connection.commit();
        connection.setAutoCommit(true);
        assertThatThrownBy(connection::commit).isInstanceOf(SQLException.class).hasMessageContaining("auto-commit");
        connection.setAutoCommit(false);
        connection.commit();
        connection.rollback();
        assertThatThrownBy(connection::setSavepoint).isInstanceOf(SQLFeatureNotSupportedException.class);
        connection.close();
        assertThatThrownBy(connection::commit).isInstanceOf(SQLException.class).hasMessageContaining("closed");
    }

    @Test
    void objectsLeadBackToThoseThatMadeThem() throws SQLException {
        try (Connection connection = shop.connect("");
                Statement statement = connection.createStatement()) {
            ResultSet rows = statement.executeQuery("select 1");
            assertThat(statement.getResultSet()).isEqualTo(rows);
            assertThat(rows.getStatement()).isSameAs(statement);
            assertThat(rows.getStatement().getConnection()).isSameAs(connection);
            assertThat(connection.unwrap(Connection.class)).isSameAs(connection);
        }
    }
}
