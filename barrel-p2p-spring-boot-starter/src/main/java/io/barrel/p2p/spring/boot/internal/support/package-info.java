/** What several packages share: properties and transactions. */
@NullMarked
package io.barrel.p2p.spring.boot.internal.support;

import org.jspecify.annotations.NullMarked;
