/** Property tests with seeded random inputs. */
@NullMarked
package io.barrel.p2p.property;

import org.jspecify.annotations.NullMarked;
