package io.barrel.p2p.internal.io.disk;

import static io.barrel.p2p.internal.io.disk.FormatVersion.value;

import io.barrel.p2p.internal.base.framing.Bounds;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The content of {@code node.state}, in four lines of text:
 *
 * <pre>
 * barrel-p2p state 1
 * name orders@host-1
 * incarnation 117094323384320000
 * hlc 117094323384320007
 * </pre>
 *
 * @param name the node the data directory belongs to
 * @param incarnation its last incarnation, 0 to {@code Long.MAX_VALUE - 1}
 * @param highWater a timestamp of its hybrid clock that no timestamp of an earlier run exceeds, 0 to
 * {@code Long.MAX_VALUE - 1}
 */
record NodeStateFile(NodeId name, long incarnation, long highWater) {

    static final String HEADER = "barrel-p2p state 1";
    private static final String NAME = "name ";
    private static final String INCARNATION = "incarnation ";
    private static final String HLC = "hlc ";

    /** A copy in which the incarnation and the high water are each reset to 0 if they are later than {@code latest}. */
    NodeStateFile upTo(long latest) {
        return new NodeStateFile(name, incarnation > latest ? 0 : incarnation, highWater > latest ? 0 : highWater);
    }

    byte[] format() {
        String text = HEADER + '\n' + NAME + name + '\n' + INCARNATION + incarnation + '\n' + HLC + highWater + '\n';
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    static NodeStateFile parse(String text) {
        List<String> lines = text.lines().limit(5).toList();
        if (lines.size() != 4 || !lines.get(0).equals(HEADER)) {
            throw new MalformedInputException("expected the line '" + HEADER + "' and three more");
        }
        return new NodeStateFile(
                NodeId.of(value(lines.get(1), NAME)),
                number(value(lines.get(2), INCARNATION)),
                number(value(lines.get(3), HLC)));
    }

    private static long number(String digits) {
        return Bounds.parse(digits, 0, Long.MAX_VALUE - 1, "a number is malformed or out of range");
    }
}
