/** The SQLite store of jobs, reminders and maps. */
@NullMarked
package io.barrel.p2p.internal.io.storage;

import org.jspecify.annotations.NullMarked;
