/** Maps that every node holds and may write (docs/guide/08-maps.md). */
@NullMarked
package io.barrel.p2p.map;

import org.jspecify.annotations.NullMarked;
