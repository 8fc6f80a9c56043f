package io.barrel.p2p.test.junit;

import io.barrel.p2p.test.ClusterBuilder;

/**
 * Added to the failure of a test and explains how to reproduce the run. It has no stack trace, because it is not an
 * error itself.
 */
final class SeedHint extends RuntimeException {

    private static final long serialVersionUID = 1L;

    SeedHint(long seed) {
        super(
                "the cluster had seed " + seed + ": run the test again with -D" + ClusterBuilder.SEED_PROPERTY + "="
                        + seed,
                null,
                false,
                false);
    }
}
