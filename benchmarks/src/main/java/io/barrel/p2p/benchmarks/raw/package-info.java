/** The minimal program with the same QUIC codec and settings: it shows what a message costs without any guarantees. */
@NullMarked
package io.barrel.p2p.benchmarks.raw;

import org.jspecify.annotations.NullMarked;
