package io.barrel.p2p.internal.io.quic;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Netty's allocator frees its memory in a finalizer, with a class that may not have been used until then. The class
 * loader of an undeployed WAR refuses to load it, and logs a stack trace.
 */
final class AllocatorFinalizer {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.transport.quic.AllocatorFinalizer");

    private static final String ITERATOR = "io.netty.util.concurrent.ConcurrentSkipListIntObjMultimap$EntryIterator";

    private AllocatorFinalizer() {}

    /** Loads that class while it is still possible. */
    static void preload() {
        try {
            Class.forName(ITERATOR);
        } catch (ClassNotFoundException e) {
            log.atDebug().log("This version of Netty has no {}", ITERATOR);
        }
    }
}
