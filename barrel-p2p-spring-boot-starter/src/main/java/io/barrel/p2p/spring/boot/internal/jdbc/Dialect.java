package io.barrel.p2p.spring.boot.internal.jdbc;

import io.barrel.p2p.error.InvalidConfigurationException;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.SQLWarning;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.dao.DataAccessException;

/** The SQL dialects of the supported databases. */
public enum Dialect {
    H2("cast(extract(epoch from current_timestamp(3)) * 1000 as bigint)"),
    POSTGRESQL("cast(extract(epoch from clock_timestamp()) * 1000 as bigint)"),
    /** The dialect of MySQL and of MariaDB. */
    MYSQL("(timestampdiff(microsecond, '1970-01-01 00:00:00', utc_timestamp(3)) div 1000)");

    /** The directory of the schema scripts on the class path. */
    public static final String SCRIPTS = "io/barrel/p2p/spring/boot/jdbc/";

    private final String now;

    Dialect(String now) {
        this.now = now;
    }

    /** The dialect of the product that a driver reports. */
    static Dialect of(String product) {
        return find(product)
                .orElseThrow(() -> new InvalidConfigurationException(
                        "jdbc.enabled",
                        true,
                        "needs PostgreSQL, MySQL, MariaDB or H2, but the DataSource is one of " + product));
    }

    /** The dialect of the product that a driver reports; empty if the product is not supported. */
    public static Optional<Dialect> find(String product) {
        return Stream.of(values()).filter(dialect -> dialect.isOf(product)).findFirst();
    }

    private boolean isOf(String product) {
        return name().equalsIgnoreCase(product) || (this == MYSQL && product.equals("MariaDB"));
    }

    /** Whether a write failed because the session or server is read-only. MySQL and its driver say so only in text. */
    static boolean isReadOnly(DataAccessException failure) {
        return failure.getCause() instanceof SQLException cause
                && ("25006".equals(cause.getSQLState())
                        || String.valueOf(cause.getMessage()).contains("read-only"));
    }

    /** Whether a statement was refused for its access or syntax. Without the right to a schema, a table is unknown. */
    static boolean isDenied(Throwable failure) {
        // 42xxx is the standard's class for access and syntax; H2 reports missing rights as 90096.
        return failure.getCause() instanceof SQLException cause
                && String.valueOf(cause.getSQLState()).matches("42...|90096");
    }

    /** Whether a statement lacks a privilege. MySQL says so of a missing table too, if the user could not read it. */
    static boolean isForbidden(Throwable failure) {
        // MySQL's state 42000 also covers syntax errors, so its codes for a schema, a table and a column decide.
        return failure.getCause() instanceof SQLException cause
                && (String.valueOf(cause.getSQLState()).matches("42501|90096")
                        || ("42000".equals(cause.getSQLState())
                                && Set.of(1044, 1142, 1143).contains(cause.getErrorCode())));
    }

    /** Whether a statement was ended by its query timeout, or by the server's limit on waiting for a lock. */
    static boolean isTimeout(Throwable failure) {
        // PostgreSQL's driver throws no SQLTimeoutException, and MySQL's lock timeout has no state of its own.
        return failure.getCause() instanceof SQLException cause
                && (cause instanceof SQLTimeoutException
                        || String.valueOf(cause.getSQLState()).matches("57014|55P03")
                        || cause.getErrorCode() == 1205);
    }

    /** Whether PostgreSQL warns that it has committed without waiting for its synchronous standby. */
    static boolean isCancelledCommit(@Nullable SQLWarning warnings) {
        // The warning has no SQL state of its own, and its text may be translated.
        String routine = "serverErrorMessage.routine";
        for (SQLWarning warning = warnings; warning != null; warning = warning.getNextWarning()) {
            BeanWrapperImpl fields = new BeanWrapperImpl(warning);
            if (String.valueOf(warning.getMessage()).contains("wait for synchronous replication")
                    || (fields.isReadableProperty(routine)
                            && "SyncRepWaitForLSN".equals(fields.getPropertyValue(routine)))) {
                return true;
            }
        }
        return false;
    }

    /** An expression for the database's time in milliseconds since 1970, whatever the session's time zone is. */
    public String now() {
        return now;
    }

    /** The class path location of the schema script. */
    public String script() {
        return SCRIPTS + "schema-" + name().toLowerCase(Locale.ROOT) + ".sql";
    }
}
