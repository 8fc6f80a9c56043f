/** Keeps the names of jobs, elections, shards, locks and caches apart by application (docs/how-to/scopes.md). */
@NullMarked
package io.barrel.p2p.scope;

import org.jspecify.annotations.NullMarked;
