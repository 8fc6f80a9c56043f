/**
 * Auto-configuration of a Barrel P2P node, its properties, and the interfaces with which an application customizes
 * them. Imports the other packages.
 */
@NullMarked
package io.barrel.p2p.spring.boot.autoconfigure;

import org.jspecify.annotations.NullMarked;
