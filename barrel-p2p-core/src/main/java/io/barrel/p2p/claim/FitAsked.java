package io.barrel.p2p.claim;

import io.barrel.p2p.replica.PartNotice;

/** Requests a fitness check from the application, which responds with {@link ClaimCommand.Fit}. */
record FitAsked(String group) implements PartNotice {}
