package io.barrel.p2p.spring.boot.internal.jdbc;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Asks PostgreSQL's driver for the transaction status of the last server response. JDBC has no method for it. */
final class PostgresDriver {

    private static final String CONNECTION = "org.postgresql.core.BaseConnection";

    private static final @Nullable Method STATE = ClassUtils.isPresent(CONNECTION, null)
            ? ClassUtils.getMethodIfAvailable(ClassUtils.resolveClassName(CONNECTION, null), "getTransactionState")
            : null;

    private PostgresDriver() {}

    /** Whether a transaction is known to be open and not aborted; false with another driver. Needs no round trip. */
    static boolean isTransactionOpen(Connection connection) throws SQLException {
        if (STATE == null || !connection.isWrapperFor(STATE.getDeclaringClass())) {
            return false;
        }
        Object state = ReflectionUtils.invokeMethod(STATE, connection.unwrap(STATE.getDeclaringClass()));
        return String.valueOf(state).equals("OPEN");
    }
}
