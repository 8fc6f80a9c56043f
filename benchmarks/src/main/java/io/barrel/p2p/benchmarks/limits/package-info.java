/** What a start, a leave, a join and a kill cost at the stated limits (benchmarks/README.md). */
@org.jspecify.annotations.NullMarked
package io.barrel.p2p.benchmarks.limits;
