/** Parses text that users write, and makes text safe to log. */
@NullMarked
package io.barrel.p2p.internal.base.text;

import org.jspecify.annotations.NullMarked;
