package io.barrel.p2p.internal.io.discovery;

import static io.barrel.p2p.internal.io.disk.FormatVersion.value;

import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import java.util.List;
import java.util.Optional;

/**
 * The text of an endpoint file:
 *
 * <pre>
 * barrel-p2p endpoint 1
 * node orders@host-1
 * address 10.0.0.7:9100
 * host 5d41402abc4b2a76
 * </pre>
 *
 * The last line is optional. It has the {@link ThisHost#id} of the writer, because a loopback address does not tell
 * its host. Further lines are ignored, so that a later version may add some.
 */
public final class EndpointFile {

    static final String EXTENSION = ".endpoint";
    public static final int MAX_BYTES = 1_024;

    private static final String HEADER = "barrel-p2p endpoint 1";
    private static final String NODE = "node ";
    private static final String ADDRESS = "address ";
    private static final String HOST = "host ";

    private EndpointFile() {}

    /** The name of the file that announces that node. */
    public static String nameOf(NodeId node) {
        return node.fileName() + EXTENSION;
    }

    public static String format(Peer peer) {
        return HEADER
                + '\n'
                + NODE
                + peer.node()
                + '\n'
                + ADDRESS
                + peer.address()
                + '\n'
                + ThisHost.id().map(id -> HOST + id + '\n').orElse("");
    }

    /**
     * Whether another host than that of {@code self} has written that text. Without the ids, both the address and the
     * node's name must say so, because a laptop changes its address. May block to resolve a name.
     *
     * @throws MalformedInputException as {@link #parse} does
     */
    public static boolean isOfAnotherHost(String text, String fileName, NodeId self) {
        Peer peer = parse(text, fileName);
        Optional<String> writer =
                text.lines().filter(line -> line.startsWith(HOST)).findFirst();
        Optional<String> reader = ThisHost.id().map(HOST::concat);
        if (writer.isPresent() && reader.isPresent()) {
            return !writer.equals(reader);
        }
        return !peer.node().host().equals(self.host())
                && !ThisHost.has(peer.address().host());
    }

    /**
     * Reads what {@link #format} wrote.
     *
     * @param fileName the name of the file it was found in, which must be the one of the node in the text
     * @throws MalformedInputException saying what is wrong
     */
    public static Peer parse(String text, String fileName) {
        List<String> lines = text.lines().limit(3).toList();
        if (lines.size() < 3 || !lines.get(0).equals(HEADER)) {
            throw new MalformedInputException("it does not begin with the line '" + HEADER + "' and two more");
        }
        Peer peer = new Peer(NodeId.of(value(lines.get(1), NODE)), PeerAddress.parse(value(lines.get(2), ADDRESS)));
        if (!fileName.equals(nameOf(peer.node()))) {
            throw new MalformedInputException(
                    "it announces " + peer.node() + ", whose file would be " + nameOf(peer.node()));
        }
        return peer;
    }
}
