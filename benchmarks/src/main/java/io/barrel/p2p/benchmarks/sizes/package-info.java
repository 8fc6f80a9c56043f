/** What starts, joins, stops and rest cost in clusters of many real nodes. */
@org.jspecify.annotations.NullMarked
package io.barrel.p2p.benchmarks.sizes;
