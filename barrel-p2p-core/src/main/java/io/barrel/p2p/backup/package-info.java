/** Backups of a node's store, and export and import of maps and reminders as JSON Lines. */
@NullMarked
package io.barrel.p2p.backup;

import org.jspecify.annotations.NullMarked;
