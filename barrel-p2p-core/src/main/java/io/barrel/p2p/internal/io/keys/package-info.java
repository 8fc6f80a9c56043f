/** Keys, certificates and pins on disk. */
@NullMarked
package io.barrel.p2p.internal.io.keys;

import org.jspecify.annotations.NullMarked;
