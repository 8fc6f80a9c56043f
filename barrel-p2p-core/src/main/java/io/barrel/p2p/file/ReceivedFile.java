package io.barrel.p2p.file;

import io.barrel.p2p.wire.NodeId;
import java.nio.file.Path;

/** A file that has arrived. Immutable. */
public final class ReceivedFile {

    private final NodeId from;
    private final String name;
    private final Path path;
    private final long length;

    ReceivedFile(NodeId from, String name, Path path, long length) {
        this.from = from;
        this.name = name;
        this.path = path;
        this.length = length;
    }

    /** The node that sent it. */
    public NodeId from() {
        return from;
    }

    /** The name that the sender gave it. It may contain anything, such as {@code ../}: do not use it as a path. */
    public String name() {
        return name;
    }

    /** Where it is now. */
    public Path path() {
        return path;
    }

    /** Its length in bytes. */
    public long length() {
        return length;
    }

    @Override
    public String toString() {
        return "ReceivedFile[from=" + from + ", name=" + name + ", length=" + length + "]";
    }
}
