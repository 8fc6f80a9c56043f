/** Backup, export and import as operations of the endpoint. */
@NullMarked
package io.barrel.p2p.spring.boot.backup;

import org.jspecify.annotations.NullMarked;
