/** What the tests of all modules share. It is outside {@code io.barrel.p2p}, which the architecture tests check. */
@NullMarked
package io.barrel.testsupport;

import org.jspecify.annotations.NullMarked;
