/** Runs several nodes of the sample on one host with one command. Your own application needs none of these classes. */
@NullMarked
package io.barrel.p2p.sample.launcher;

import org.jspecify.annotations.NullMarked;
