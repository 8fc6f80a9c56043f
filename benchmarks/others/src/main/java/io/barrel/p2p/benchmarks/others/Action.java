package io.barrel.p2p.benchmarks.others;

import java.io.IOException;

/** A {@link Runnable} that does I/O. */
interface Action {

    void run() throws IOException;
}
