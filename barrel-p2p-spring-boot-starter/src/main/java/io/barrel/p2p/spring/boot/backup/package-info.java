/** Only the former name of an auto-configuration. */
@NullMarked
package io.barrel.p2p.spring.boot.backup;

import org.jspecify.annotations.NullMarked;
