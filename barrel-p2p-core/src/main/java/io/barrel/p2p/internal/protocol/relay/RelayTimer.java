package io.barrel.p2p.internal.protocol.relay;

import io.barrel.p2p.internal.protocol.ProtocolTimer;

/** A timer of {@link RelayManager}, as a value; each is set once at most. */
public sealed interface RelayTimer extends ProtocolTimer permits RouterTimer, RelayTimer.Renew {

    /** Time to try whether a direct connection works now. */
    record Renew() implements RelayTimer {}
}
