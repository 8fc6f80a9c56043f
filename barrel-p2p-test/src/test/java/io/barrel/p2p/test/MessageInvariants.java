package io.barrel.p2p.test;

import static io.barrel.testsupport.Utf8.text;

import io.barrel.p2p.internal.protocol.rpc.OutboundCall;
import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.messaging.MessagingFailure;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The invariants of messages under any fault: each is handled at most once, those of one sender to one address in
 * order, a reply is the handler's, and every call of a live node completes once.
 */
final class MessageInvariants implements SimMessages.Listener {

    private final List<String> violations = new ArrayList<>();
    private final Map<OutboundCall, Sent> open = new HashMap<>();
    private final Set<String> handled = new HashSet<>();
    private final Map<String, Integer> latest = new HashMap<>();
    private final Set<String> answered = new HashSet<>();
    private final Set<String> failed = new HashSet<>();

    private record Sent(int node, String text) {}

    /** A node sends a text that no other message has. */
    void sent(int node, OutboundCall call, String text) {
        open.put(call, new Sent(node, text));
    }

    /** A node is down, and its calls with it. */
    void ended(int node) {
        open.values().removeIf(sent -> sent.node == node);
    }

    List<String> violations() {
        List<String> all = new ArrayList<>(violations);
        open.values().forEach(sent -> all.add("n" + sent.node + " still waits for " + sent.text));
        return all;
    }

    boolean isAnswered(String text) {
        return answered.contains(text);
    }

    /** Messages that were handled, that were answered or arrived, and that failed. */
    String summary() {
        return handled.size() + " handled, " + answered.size() + " ended well, " + failed.size() + " failed";
    }

    @Override
    public void handled(int node, Message message) {
        String text = text(message.payload());
        if (!handled.add(text)) {
            violations.add("n" + node + " handled " + text + " twice");
        }
        int number = Integer.parseInt(text.substring(text.lastIndexOf(' ') + 1));
        String conversation = conversation(message.from(), node, message.address(), text);
        Integer before = latest.put(conversation, number);
        if (before != null && before > number) {
            violations.add("n" + node + " handled " + text + " after number " + before);
        }
    }

    /** Of one incarnation of the sender, whose texts begin with it. */
    private static String conversation(NodeId from, int to, String address, String text) {
        return from + " " + to + " " + address + " " + text.substring(0, text.lastIndexOf(' '));
    }

    @Override
    public void ended(int node, OutboundCall call, @Nullable ByteBuffer reply, @Nullable MessagingFailure failure) {
        Sent sent = open.remove(call);
        if (sent == null) {
            violations.add("a call of n" + node + " ended twice: " + call);
            return;
        }
        String text = sent.text;
        if (failure != null) {
            failed.add(text);
        } else {
            answered.add(text);
            if (call.wantsReply() && (reply == null || !text(reply).equals(text) || !handled.contains(text))) {
                violations.add("n" + node + " got another reply to " + text);
            }
        }
    }
}
