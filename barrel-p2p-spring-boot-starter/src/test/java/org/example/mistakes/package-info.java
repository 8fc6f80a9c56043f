/** Code whose stack frames must be those of an application, and so cannot be in a package of the library. */
@NullMarked
package org.example.mistakes;

import org.jspecify.annotations.NullMarked;
