/** Checks of the configuration, and error messages that name cause and fix. */
@NullMarked
package io.barrel.p2p.internal.base.error;

import org.jspecify.annotations.NullMarked;
