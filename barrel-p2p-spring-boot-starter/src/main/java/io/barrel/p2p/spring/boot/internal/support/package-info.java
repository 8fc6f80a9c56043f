/** What several packages share: properties, transactions, and the former names of auto-configurations. */
@NullMarked
package io.barrel.p2p.spring.boot.internal.support;

import org.jspecify.annotations.NullMarked;
