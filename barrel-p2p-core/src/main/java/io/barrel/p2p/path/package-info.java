/** Round-trip times and packet loss of the links to other nodes. */
@NullMarked
package io.barrel.p2p.path;

import org.jspecify.annotations.NullMarked;
