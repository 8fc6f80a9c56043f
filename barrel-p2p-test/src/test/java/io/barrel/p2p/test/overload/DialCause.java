package io.barrel.p2p.test.overload;

import java.util.Arrays;
import java.util.List;

/** Why a node dials. The product does not record that, so it is read from the stack of the dial. */
enum DialCause {
    /** A search for a seed node. */
    SEED("ContactFinder", "SeedRedial"),
    /** The random walk of a new node has ended. */
    WALK("EdgeRequests.acceptForwardJoin"),
    /** The active view has a free slot. */
    PROMOTION("EdgeRequests.fill", "HyParView.onMemberReached"),
    /** An edge rotates, or a lost peer is tried again. */
    HEALING("OverlayRepair"),
    /** The link to a neighbour was silent. */
    REDIAL("LinkTable.linkDown"),
    /** The failure detector probes a member. */
    PROBE("DialProber"),
    /** A leaving node notifies other members. */
    LEAVE("LeaveProtocol"),
    /** A stopping node looks for a member that takes its entries. */
    HAND_OVER("HandOverProtocol"),
    /** Anything else, such as a message. */
    OTHER;

    @SuppressWarnings("ImmutableEnumChecker") // List.of
    private final List<String> callers;

    DialCause(String... callers) {
        this.callers = List.of(callers);
    }

    /** The cause of the dial that the calling thread begins. The nearest caller decides. */
    static DialCause ofCurrentDial() {
        return StackWalker.getInstance()
                .walk(frames -> frames.flatMap(frame -> Arrays.stream(values()).filter(cause -> cause.matches(frame)))
                        .findFirst())
                .orElse(OTHER);
    }

    private boolean matches(StackWalker.StackFrame frame) {
        String method = frame.getClassName() + "." + frame.getMethodName();
        return callers.stream().anyMatch(caller -> method.contains("." + caller));
    }
}
