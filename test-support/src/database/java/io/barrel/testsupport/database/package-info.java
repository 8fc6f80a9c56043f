/** A database in memory for nodes under virtual time. The test kit and the starter compile it with their tests. */
@NullMarked
package io.barrel.testsupport.database;

import org.jspecify.annotations.NullMarked;
