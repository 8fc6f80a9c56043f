package io.barrel.p2p;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the {@link Supervisor} logs about a restart after an {@link OutOfMemoryError}, under the documented name of that logger. */
final class OutOfMemoryRestart {

    private static final Logger log = LoggerFactory.getLogger(OutOfMemoryRestart.class);

    void begins(Throwable cause) {
        log.atError().setCause(cause).log("The node ran out of memory, and starts again");
    }

    void failed(Throwable cause) {
        log.atError().setCause(cause).log("The node ran out of memory, and could not start again: it has stopped");
    }
}
