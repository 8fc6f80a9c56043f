/** Maintenance of links: probing, renewal, migration and closing. */
@NullMarked
package io.barrel.p2p.internal.runtime.link;

import org.jspecify.annotations.NullMarked;
