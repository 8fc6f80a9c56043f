package io.barrel.p2p.spring.boot.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Limits how long our own statements wait for a response on a connection of the application. Needs no round trip. One thread. */
public final class NetworkTimeout {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.spring.boot.jdbc.NetworkTimeout");

    /** Longer than a run waits for the lock of its duplicate. */
    private static final int MILLIS = 15_000;

    private final Connection connection;

    /** The application's timeout while ours is in force; otherwise negative. */
    private int replaced = -1;

    public NetworkTimeout(Connection connection) {
        this.connection = connection;
    }

    /** Sets ours, unless the application's is shorter. */
    public void apply() throws SQLException {
        int own = connection.getNetworkTimeout();
        if (own == 0 || own > MILLIS) {
            connection.setNetworkTimeout(Runnable::run, MILLIS);
            replaced = own;
        }
    }

    /** Sets the application's again. */
    public void restore() {
        try {
            if (replaced >= 0) {
                connection.setNetworkTimeout(Runnable::run, replaced);
                replaced = -1;
            }
        } catch (SQLException e) {
            log.atDebug().setCause(e).log("The connection has failed");
        }
    }
}
