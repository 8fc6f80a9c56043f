/** An application that joins a test cluster from outside: apart from the others, whose policy its scan would find. */
@NullMarked
package io.barrel.p2p.spring.boot.example.shop;

import org.jspecify.annotations.NullMarked;
