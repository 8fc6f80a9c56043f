package io.barrel.p2p.spring.boot.internal.jdbc;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Checks if a data source leads to a tenant: a writable database or schema other than the tables' own. The threads of
 * all runs of a method share it, with an atomic count of samples and a synchronized set of replicas.
 */
public final class Routing {

    private static final Logger log = LoggerFactory.getLogger(RunRecords.LOGGER);

    /** Parameters of a URL, except those that may choose the database, as with a socket factory. */
    private static final Pattern SESSION_PARAMETER = Pattern.compile(
            "(?i)[?&](?![^&]*(instance|socket(?!timeout)|pipe=|host=|port=|dbname=|database=|endpoint))[^&]*");

    /** The libraries whose data sources choose no tenant by a rule of their own in {@code getConnection}. */
    private static final Pattern KNOWN = Pattern.compile("(org\\.springframework|org\\.apache|com\\.zaxxer)\\..*");

    /**
     * How many statements of a method are checked if the data source's class is not known. Such a check takes a second
     * connection, which is too slow for every statement.
     */
    private static final int SAMPLES = 100;

    // Not static: a native image has the hint only if exactlyOnce is enabled.
    private final Method targetGetter = Objects.requireNonNull(
            ReflectionUtils.findMethod(AbstractRoutingDataSource.class, "determineTargetDataSource"));

    private final DataSource dataSource;
    private final Dialect dialect;
    private final @Nullable AbstractRoutingDataSource router;
    private final String home;
    private final AtomicInteger samples;

    /** The router's targets that are known to be no tenants. */
    private final Set<DataSource> replicas =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    /**
     * Examines a data source. Needs a connection, and a thread without a tenant. With {@code maySample}, a check may
     * take a second connection during a run.
     */
    Routing(DataSource dataSource, Dialect dialect, boolean maySample) {
        this.dataSource = dataSource;
        this.dialect = dialect;
        this.router = routerOf(dataSource);
        this.samples = new AtomicInteger(isKnown(dataSource) || !maySample ? 0 : SAMPLES);
        try (Connection connection = dataSource.getConnection()) {
            this.home = location(connection);
        } catch (SQLException e) {
            throw new CannotGetJdbcConnectionException("exactlyOnce needs the database at the start", e);
        }
        ReflectionUtils.makeAccessible(targetGetter);
    }

    private static @Nullable AbstractRoutingDataSource routerOf(DataSource dataSource) {
        try {
            return dataSource.unwrap(AbstractRoutingDataSource.class);
        } catch (SQLException | RuntimeException e) {
            log.atTrace().setCause(e).log("The DataSource is no AbstractRoutingDataSource");
            return null;
        }
    }

    private static boolean isKnown(DataSource dataSource) {
        Method getter = ClassUtils.getMethodIfAvailable(dataSource.getClass(), "getConnection");
        DataSource target = dataSource instanceof DelegatingDataSource proxy ? proxy.getTargetDataSource() : null;
        return getter != null
                && KNOWN.matcher(getter.getDeclaringClass().getName()).matches()
                && (target == null || isKnown(target));
    }

    /** The JDBC URL of a connection. Needs no round trip. */
    static String url(Connection connection) throws SQLException {
        return String.valueOf(connection.getMetaData().getURL());
    }

    static boolean isSameDatabase(String url, String other) {
        return url.equals(other) || database(url).equals(database(other));
    }

    private static String database(String url) {
        return SESSION_PARAMETER.matcher(url).replaceAll("").replace('?', '&');
    }

    private static String location(Connection connection) throws SQLException {
        return database(url(connection)) + " " + connection.getCatalog() + " " + connection.getSchema();
    }

    private DataSource target() {
        return router == null
                ? dataSource
                : (DataSource) Objects.requireNonNull(ReflectionUtils.invokeMethod(targetGetter, router));
    }

    /** Returns a test of whether the calling thread has since selected a tenant that its transaction is not on. */
    public BooleanSupplier watch(Connection transaction) {
        AtomicReference<DataSource> accepted = new AtomicReference<>(target());
        return () -> {
            DataSource target = target();
            if (samples.get() <= 0 && (target.equals(accepted.get()) || replicas.contains(target))) {
                return false;
            }
            try {
                String tenant = tenantOf(dataSource);
                if (tenant != null && !tenant.equals(location(transaction))) {
                    samples.set(Integer.MAX_VALUE);
                    return true;
                }
                if (tenant == null && isKnown(target) && routerOf(target) == null) {
                    replicas.add(target);
                }
            } catch (SQLException e) {
                throw new CannotGetJdbcConnectionException(
                        "Cannot tell whether the method has selected a tenant or a read replica", e);
            }
            samples.updateAndGet(left -> Math.max(0, left - 1));
            accepted.set(target);
            return false;
        };
    }

    /** Whether {@link #watch} can still find a tenant. */
    public boolean isWatching() {
        return router != null || samples.get() > 0;
    }

    /** The tenant to which a data source leads now; null if it leads to the cluster's tables, or to a read replica. */
    private @Nullable String tenantOf(DataSource source) throws SQLException {
        String readOnly = switch (dialect) {
            case POSTGRESQL -> "select current_setting('transaction_read_only') = 'on'";
            case MYSQL -> "select concat(@@read_only) not in ('0', 'OFF') or @@innodb_read_only";
            case H2 -> "select readonly()";
        };
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            NetworkTimeout timeout = new NetworkTimeout(connection);
            timeout.apply();
            try (ResultSet result = statement.executeQuery(readOnly)) {
                String location = location(connection);
                return location.equals(home) || connection.isReadOnly() || (result.next() && result.getBoolean(1))
                        ? null
                        : location;
            } finally {
                timeout.restore();
            }
        }
    }
}
