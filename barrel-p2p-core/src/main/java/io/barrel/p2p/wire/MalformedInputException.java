package io.barrel.p2p.wire;

import io.barrel.p2p.internal.base.text.LogSafeText;

/**
 * A value from outside (wire, disk, configuration, a user) does not have the required form; the message names it, on
 * one line and with invisible characters escaped.
 */
public final class MalformedInputException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    private static final int MAX_MESSAGE_LENGTH = 2_000;

    public MalformedInputException(String message) {
        super(LogSafeText.of(message, MAX_MESSAGE_LENGTH));
    }

    public MalformedInputException(String message, Throwable cause) {
        super(LogSafeText.of(message, MAX_MESSAGE_LENGTH), cause);
    }
}
