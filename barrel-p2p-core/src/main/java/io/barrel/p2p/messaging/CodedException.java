package io.barrel.p2p.messaging;

/** Implemented by an exception of a handler that gives callers a code of its own instead of the name of its class. */
public interface CodedException {

    /** What callers get as {@link RemoteErrorException#error}: 1 to 250 characters, which should never change. */
    String errorCode();
}
