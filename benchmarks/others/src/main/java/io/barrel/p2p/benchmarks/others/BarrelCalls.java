package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.benchmarks.NodeSide;
import io.barrel.p2p.benchmarks.Nodes;
import io.barrel.p2p.benchmarks.Side;
import java.nio.file.Path;

/** This library. */
final class BarrelCalls implements Calls {

    @Override
    public String listen(Path directory) {
        return Nodes.contact(Nodes.startCalled(Nodes.CALLED, ofThisProcess(directory)));
    }

    @Override
    public Side call(Path directory, String contact) throws InterruptedException {
        return new NodeSide(ofThisProcess(directory), contact, contact);
    }

    /** The nodes of another {@link Variant} run at the same time. */
    private static Path ofThisProcess(Path directory) {
        return directory.resolve(Long.toString(ProcessHandle.current().pid()));
    }
}
