package io.barrel.p2p.flag;

import io.barrel.p2p.internal.protocol.replica.StateCommand;

/** This node raises a flag, or lowers it. */
record FlagCommand(String flag, boolean up) implements StateCommand {

    @Override
    public String stateName() {
        return FlagPart.NAME;
    }
}
