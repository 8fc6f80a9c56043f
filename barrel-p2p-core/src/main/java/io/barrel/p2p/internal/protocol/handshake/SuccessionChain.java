package io.barrel.p2p.internal.protocol.handshake;

import io.barrel.p2p.security.PublicKey;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * How a node's key followed from earlier ones, oldest link first. Each link begins where the one before ends and was
 * issued later; signatures are not checked here.
 */
public record SuccessionChain(List<SuccessionLink> links) {

    /** The maximum number of links that are kept and offered; older ones are forgotten. */
    public static final int MAX_LINKS = 16;

    public static final SuccessionChain NONE = new SuccessionChain(List.of());

    /**
     * Checks the order.
     *
     * @throws MalformedInputException if the links do not follow each other, or there are too many
     */
    public SuccessionChain {
        links = List.copyOf(links);
        if (links.size() > MAX_LINKS) {
            throw new MalformedInputException("a succession has at most " + MAX_LINKS + " links, not " + links.size());
        }
        for (int i = 0; i < links.size(); i++) {
            SuccessionLink link = links.get(i);
            if (link.oldKey().equals(link.newKey())) {
                throw new MalformedInputException("link " + (i + 1) + " of a succession leads from a key to itself");
            }
            if (i > 0 && !link.oldKey().equals(links.get(i - 1).newKey())) {
                throw new MalformedInputException(
                        "link " + (i + 1) + " of a succession does not begin where the one before ends");
            }
            if (i > 0 && link.issuedAtMillis() <= links.get(i - 1).issuedAtMillis()) {
                throw new MalformedInputException(
                        "link " + (i + 1) + " of a succession was not issued after the one before");
            }
        }
    }

    boolean isEmpty() {
        return links.isEmpty();
    }

    /** The newest link. There must be one. */
    public SuccessionLink last() {
        return links.get(links.size() - 1);
    }

    /** Whether it ends in that key, or is empty. */
    boolean endsIn(PublicKey key) {
        return isEmpty() || last().newKey().equals(key);
    }

    /** This chain without the links after that key; empty if no link leads to it. */
    public SuccessionChain endingAt(PublicKey key) {
        for (int end = links.size(); end > 0; end--) {
            if (links.get(end - 1).newKey().equals(key)) {
                return new SuccessionChain(links.subList(0, end));
            }
        }
        return NONE;
    }

    /** This chain with one more link, which must begin where the last one ends. */
    public SuccessionChain with(SuccessionLink link) {
        List<SuccessionLink> extended = new ArrayList<>(links);
        extended.add(link);
        return new SuccessionChain(extended.subList(Math.max(0, extended.size() - MAX_LINKS), extended.size()));
    }

    /** The issue time of a link that is added at that time: later than all others, whatever the clock does. */
    public long issuedAt(long nowMillis) {
        return isEmpty() ? nowMillis : Math.max(nowMillis, last().issuedAtMillis() + 1);
    }

    /**
     * The signed links from a key to the end.
     *
     * @param from the key that is trusted
     * @param afterMillis links up to then are not followed
     * @return the links in order; empty if they do not lead there
     */
    public Optional<List<SuccessionLink>> pathFrom(NodeId node, PublicKey from, long afterMillis) {
        for (int begin = links.size() - 1; begin >= 0; begin--) {
            if (links.get(begin).oldKey().equals(from)) {
                List<SuccessionLink> path = links.subList(begin, links.size());
                boolean valid = path.get(0).issuedAtMillis() > afterMillis
                        && path.stream().allMatch(link -> link.isSigned(node));
                return valid ? Optional.of(path) : Optional.empty();
            }
        }
        return Optional.empty();
    }

    /** Whether it has a successor of that key. */
    boolean hasSuccessorOf(PublicKey key) {
        return links.stream().anyMatch(link -> link.oldKey().equals(key));
    }
}
