package io.barrel.p2p.spring.boot.problems;

import io.barrel.p2p.spring.boot.internal.jdbc.Dialect;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** An H2 database whose clock is virtual. Public, because H2 calls {@link #now}. */
public final class VirtualDatabase {

    private static final Map<String, Clock> clocks = new ConcurrentHashMap<>();

    private final String name = UUID.randomUUID().toString();
    private final DataSource direct = new DriverManagerDataSource("jdbc:h2:mem:" + name + ";DB_CLOSE_DELAY=-1");

    VirtualDatabase(Clock clock) {
        clocks.put(name, clock);
        jdbc().execute("create alias virtual_now for '" + VirtualDatabase.class.getName() + ".now'");
    }

    /** The time of the named database, in milliseconds since 1970. */
    public static long now(String database) {
        return clocks.get(database).millis();
    }

    /** The administrator's access, which never fails. */
    JdbcTemplate jdbc() {
        return new JdbcTemplate(direct);
    }

    List<String> dump() {
        return jdbc().query("script nopasswords nosettings", (row, index) -> row.getString(1));
    }

    void restore(List<String> dump) {
        jdbc().execute("drop all objects");
        dump.forEach(jdbc()::execute);
    }

    /** An application's access. While the database is unreachable, open connections fail too. */
    DataSource dataSource(BooleanSupplier reachable) {
        return new DelegatingDataSource(direct) {
            @Override
            public Connection getConnection() throws SQLException {
                require(reachable);
                return proxy(Connection.class, super.getConnection(), reachable);
            }
        };
    }

    @SuppressWarnings("ReferenceEquality") // compared by identity
    private <T> T proxy(Class<T> type, T target, BooleanSupplier reachable) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            String called = method.getName();
            if (called.equals("equals")) {
                return proxy == arguments[0];
            }
            if (called.startsWith("prepare") || called.startsWith("execute") || called.equals("commit")) {
                require(reachable);
                if (arguments != null && arguments[0] instanceof String sql) {
                    arguments[0] = sql.replace(Dialect.H2.now(), "virtual_now('" + name + "')");
                }
            }
            try {
                Object result = method.invoke(target, arguments);
                return called.equals("createStatement")
                        ? proxy(Statement.class, (Statement) result, reachable)
                        : result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        return type.cast(Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static void require(BooleanSupplier reachable) throws SQLException {
        if (!reachable.getAsBoolean()) {
            throw new SQLException("Connection refused", "08001");
        }
    }

    void close() {
        jdbc().execute("shutdown");
        clocks.remove(name);
    }
}
