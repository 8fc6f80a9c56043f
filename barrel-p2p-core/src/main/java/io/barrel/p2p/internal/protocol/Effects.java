package io.barrel.p2p.internal.protocol;

/** All side effects of a state machine inside another: its messages and timers, and outputs of type {@code O}. */
public interface Effects<M, T, O> extends IoEffects<M, T> {

    /** Passes a result, an event or a request to the owner of the machine. */
    void emit(O output);
}
