package io.barrel.p2p.backup;

import io.barrel.p2p.internal.base.InternalApi;

/** A line that was not imported. Immutable. */
public final class RefusedLine {

    private final long line;
    private final String reason;

    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public RefusedLine(long line, String reason) {
        this.line = line;
        this.reason = reason;
    }

    /** Its number, from 1; blank lines count. */
    public long line() {
        return line;
    }

    /** Why it was refused. Never has the value or the payload of the line. */
    public String reason() {
        return reason;
    }

    @Override
    public String toString() {
        return "line " + line + ": " + reason;
    }
}
