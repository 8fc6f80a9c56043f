package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.internal.protocol.replica.StateNotice;

/** Requests a fitness check from the application, which responds with {@link ClaimCommand.Fit}. */
public record FitnessCheckRequested(String group) implements StateNotice {}
