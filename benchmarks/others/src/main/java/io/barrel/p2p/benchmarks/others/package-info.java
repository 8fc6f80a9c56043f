/**
 * The same work with what users would pick instead: see benchmarks/README.md. Nothing leaves loopback, or the network
 * namespaces that are made for a run.
 */
@NullMarked
package io.barrel.p2p.benchmarks.others;

import org.jspecify.annotations.NullMarked;
