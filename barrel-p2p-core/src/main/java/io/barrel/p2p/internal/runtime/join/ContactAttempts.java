package io.barrel.p2p.internal.runtime.join;

import io.barrel.p2p.discovery.Contact;
import io.barrel.p2p.internal.io.link.DialFailure;
import io.barrel.p2p.internal.node.SeedResults;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.Peer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The results so far of the contacts that one search tries. Contacts that failed for the same reason are listed
 * together; beyond {@link #MAX_LISTED} contacts for a reason, or {@link #MAX_LISTED} reasons, the others are only
 * counted. On the loop.
 */
public final class ContactAttempts {

    /** How many reasons are kept, and how many contacts of each. */
    static final int MAX_LISTED = 8;

    private final Map<String, FailureGroup> failures = new LinkedHashMap<>();
    private final Map<String, String> lookups = new LinkedHashMap<>();
    private final List<String> silent = new ArrayList<>();
    private final List<String> refusing = new ArrayList<>();
    private final List<String> renamed = new ArrayList<>();
    private final Set<Contact> own = new HashSet<>();
    private int known;
    private int refused;
    private int unverified;
    private int unresolved;

    private boolean foreignListed;
    private int others;
    private boolean remoteFailed;
    private boolean localAddressFailed;
    private boolean boundToLoopback;

    /** Contacts that failed for one reason. */
    private static final class FailureGroup {
        private final List<String> contacts = new ArrayList<>();
        private int others;

        void add(Contact contact) {
            if (contacts.size() < MAX_LISTED) {
                contacts.add(contact.toString());
            } else {
                others++;
            }
        }

        @Override
        public String toString() {
            return String.join(", ", contacts) + (others == 0 ? "" : " and " + others + " more");
        }
    }

    /** Counts one more contact to try. */
    void found() {
        known++;
    }

    /** Records that this node is among its own contacts. */
    void foundSelf(Contact contact) {
        own.add(contact);
    }

    /** Records that a node of another database is among the contacts. */
    void foundForeign() {
        foreignListed = true;
    }

    /** Records a failed dial. The contact is {@code local} if it is on the host of this node. */
    void failed(Contact contact, boolean local, DialFailure failure) {
        if (failure.authentication() == AuthFailure.SELF) {
            foundSelf(contact);
        }
        foreignListed |= failure.authentication() == AuthFailure.DATABASE_MISMATCH;
        if (failure.authentication() == AuthFailure.SELF || failure.authentication() == AuthFailure.DATABASE_MISMATCH) {
            // The contact is this node itself or uses another database, so it does not count as one to try.
            known--;
            return;
        }
        if (failure.responded()) {
            refused++;
            unverified += failure.authentication() == AuthFailure.DATABASE_UNAVAILABLE ? 1 : 0;
        } else if (failure.kind() == DialFailure.Kind.UNRESOLVED) {
            unresolved++;
        }
        boundToLoopback |= failure.kind() == DialFailure.Kind.BOUND_TO_LOOPBACK;
        if (failure.kind() != DialFailure.Kind.UNRESOLVED) {
            classify(contact, failure);
            remoteFailed |= !local;
            localAddressFailed |= local && contact.node() == null;
        }
        if (failures.size() < MAX_LISTED || failures.containsKey(failure.detail())) {
            failures.computeIfAbsent(failure.detail(), reason -> new FailureGroup())
                    .add(contact);
        } else {
            others++;
        }
    }

    private void classify(Contact contact, DialFailure failure) {
        boolean isRenamed = failure.authentication() == AuthFailure.NAME_MISMATCH;
        List<String> kind = isRenamed ? renamed : failure.responded() ? refusing : silent;
        if (kind.size() < MAX_LISTED) {
            kind.add(isRenamed || failure.responded() ? contact + " (" + failure.detail() + ")" : contact.toString());
        }
    }

    /**
     * What these results mean for the start of the node.
     *
     * @param first the first static seed node
     * @param hasReachedAny whether an earlier search has reached a contact, which this one may have skipped
     * @param namesExpire whether contacts announce themselves, so that another name at an address only shows that the
     *     listed node has gone
     */
    public SeedResults seeds(Optional<Contact> first, boolean hasReachedAny, boolean namesExpire) {
        return new SeedResults(
                List.copyOf(silent),
                Stream.concat(refusing.stream(), namesExpire ? Stream.empty() : renamed.stream())
                        .toList(),
                hasReachedAny || !isEmpty(),
                !own.isEmpty(),
                first.filter(own::contains).isPresent());
    }

    /** A contact answered and is linked: if this node has not joined yet, that contact has not accepted it. */
    void reached(Peer contact) {
        failures.computeIfAbsent("it is linked, but has not accepted this node yet", reason -> new FailureGroup())
                .add(new Contact(contact.node(), contact.address()));
    }

    /** The look-up failed for discovery as a whole, or for one backend. */
    void lookupFailed(String what, String reason) {
        if (lookups.size() < MAX_LISTED) {
            lookups.put(what, reason);
        }
    }

    /** How many contacts there are to try; this node itself and skipped contacts are not counted. */
    int known() {
        return known;
    }

    /** How many contacts answered, and refused this node or were refused by it. */
    int refused() {
        return refused;
    }

    /** As {@link #refused}, without the contacts that failed only because one side could not use its database. */
    public int refusals() {
        return refused - unverified;
    }

    /** Whether there was no contact to try, and no look-up failed. */
    public boolean isEmpty() {
        return known == 0 && lookups.isEmpty();
    }

    /**
     * Whether a contact that should be running has failed. Nothing is expected of a host name that does not resolve. On
     * a developer's machine, nothing is expected of an endpoint file, or of a list of ports that includes this node's.
     */
    boolean missesContact() {
        return remoteFailed || (localAddressFailed && own.isEmpty());
    }

    /** Whether the sources have listed this node and no other, and none has failed. */
    boolean listsOnlySelf() {
        return !own.isEmpty() && !foreignListed && isEmpty();
    }

    /**
     * Which contacts were tried and why each failed, as {@code contact, contact: reason; contact: reason}; empty if
     * none was.
     */
    String summary() {
        List<String> parts = new ArrayList<>();
        failures.forEach((reason, contacts) -> parts.add(contacts + ": " + reason));
        if (others > 0) {
            parts.add(others + " more failed for other reasons");
        }
        lookups.forEach((what, reason) -> parts.add(what + ": " + reason));
        return String.join("; ", parts);
    }

    /** An immutable snapshot of these results. */
    ContactResults snapshot() {
        Map<String, String> reasons = new LinkedHashMap<>();
        failures.forEach((reason, group) -> group.contacts.forEach(contact -> reasons.put(contact, reason)));
        Map<String, String> first = reasons.entrySet().stream()
                .limit(MAX_LISTED)
                .collect(Collectors.toMap(
                        Map.Entry::getKey, Map.Entry::getValue, (one, other) -> one, LinkedHashMap::new));
        first.putAll(lookups);
        boolean mayBeFirst = refused == 0 && (!own.isEmpty() || foreignListed || unresolved == known);
        return new ContactResults(known, refused, first, mayBeFirst, boundToLoopback);
    }
}
