/** Spring Cloud's discovery clients for the web endpoints of members, and the announcement of the local one. */
@NullMarked
package io.barrel.p2p.spring.boot.internal.cloud;

import org.jspecify.annotations.NullMarked;
