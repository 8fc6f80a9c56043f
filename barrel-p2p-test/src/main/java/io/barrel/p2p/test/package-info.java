/**
 * The test kit: {@link io.barrel.p2p.test.TestCluster} runs complete nodes for the tests of applications, under virtual
 * time or over QUIC. The same seed gives the same run.
 */
@NullMarked
package io.barrel.p2p.test;

import org.jspecify.annotations.NullMarked;
