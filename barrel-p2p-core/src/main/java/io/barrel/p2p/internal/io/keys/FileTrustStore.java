package io.barrel.p2p.internal.io.keys;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.internal.io.disk.SecureFiles;
import io.barrel.p2p.internal.protocol.handshake.PinChange;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Pin;
import io.barrel.p2p.security.PublicKey;
import io.barrel.p2p.security.TrustStore;
import io.barrel.p2p.security.TrustStoreFullException;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pins in a directory, a raw key of 32 bytes per node, so that an operator can review and copy them. A
 * {@code <node>.pub} that an operator copies there counts from the next {@link #open} on, and one that is deleted there
 * is no longer a pin then. A damaged file stops the start; otherwise a known peer would count as new, and trust on
 * first use would pin any key for its name. The caller of {@link #open} must hold the lock of the data directory.
 *
 * <p>Application threads and the {@code -disk} thread change pins under its monitor, which is held while they are
 * written. The pins are in a concurrent map, so any thread reads them, and the loop calls {@link #seen}, without
 * waiting for the disk.
 */
public final class FileTrustStore implements TrustStore {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.security.FileTrustStore");

    /** See {@link PinDirectory}. To write an index of so many pins takes about a millisecond. */
    private static final int APPEND_THRESHOLD = 1_000;

    private static final Comparator<Pin> NEWEST_FIRST =
            Comparator.comparing(Pin::addedAt).reversed().thenComparing(Pin::node);

    private final PinDirectory directory;
    private final int maxPins;
    private final Clock clock;
    private final Map<NodeId, Pin> pins;

    private FileTrustStore(PinDirectory directory, int maxPins, Clock clock) {
        this.directory = directory;
        this.maxPins = maxPins;
        this.clock = clock;
        this.pins = new ConcurrentHashMap<>(directory.load(clock.instant()));
        correctDates();
    }

    /**
     * To be called when a clock that was ahead has been corrected: pins that were made meanwhile get the current
     * time. The time up to which a succession was followed does not change, because it comes from the peer's clock.
     * Durable on return, unless writing fails, which is logged.
     */
    public synchronized void correctDates() {
        Instant now = clock.instant();
        List<Pin> ahead = pins.values().stream()
                .filter(pin -> pin.addedAt().isAfter(now))
                .map(pin -> pin.datedAt(now))
                .toList();
        if (ahead.isEmpty()) {
            return;
        }
        ahead.forEach(pin -> pins.put(pin.node(), pin));
        try {
            directory.save(pins.values());
        } catch (IOException e) {
            log.atWarn()
                    .setCause(e)
                    .log("Pins that were made while the clock was ahead could not be rewritten to disk with the"
                            + " current time");
        }
    }

    /**
     * Reads the pins, and creates the directory if there is none.
     *
     * @param maxPins the maximum number of pins
     * @throws NodeStartException if a file is damaged, unclear, or cannot be read or written
     * @throws InvalidConfigurationException if there are more pins than {@code maxPins}
     */
    public static FileTrustStore open(Path trustedDir, int maxPins, Clock clock) {
        return open(trustedDir, maxPins, clock, new SecureFiles(), APPEND_THRESHOLD);
    }

    public static FileTrustStore open(
            Path trustedDir, int maxPins, Clock clock, SecureFiles files, int appendThreshold) {
        int pinCapacity = Math.max(maxPins, AuthConfig.DEFAULT.maxPins()); // a lowered bound is reported below
        PinDirectory directory = new PinDirectory(files, trustedDir, TrustIndex.maxBytes(pinCapacity), appendThreshold);
        FileTrustStore store = new FileTrustStore(directory, maxPins, clock);
        if (store.size() > maxPins) {
            throw new InvalidConfigurationException(
                    "auth.max-pins",
                    maxPins,
                    "is less than the " + store.size() + " pins in " + trustedDir
                            + ": raise it, or delete files there");
        }
        return store;
    }

    @Override
    public Optional<Pin> find(NodeId node) {
        return Optional.ofNullable(pins.get(node));
    }

    @Override
    public List<Pin> pins() {
        return pins.values().stream().sorted(NEWEST_FIRST).toList();
    }

    /** How many pins there are. Any thread, never blocks. */
    public int size() {
        return pins.size();
    }

    @Override
    public synchronized Pin pin(NodeId node, PublicKey publicKey, Pin.Source source) {
        Pin old = pins.get(node);
        if (old == null && pins.size() >= maxPins) {
            throw new TrustStoreFullException(maxPins);
        }
        Instant now = clock.instant();
        return put(new Pin(
                node,
                publicKey,
                now,
                old != null && old.publicKey().equals(publicKey) ? old.lastSeen() : null,
                source,
                predecessors(old, List.of(), publicKey),
                // An operator who pins a key means that key, and not one that was issued before as its successor.
                source == Pin.Source.OPERATOR ? now : null));
    }

    @Override
    public synchronized Pin pinNext(NodeId node, PublicKey nextKey) {
        Pin pin = find(node).orElseThrow(() -> new IllegalStateException("Pin the present key of " + node + " first"));
        return put(pin.withNextKey(nextKey));
    }

    private Pin put(Pin pin) {
        NodeId node = pin.node();
        try {
            directory.put(pin, pins);
        } catch (IOException e) {
            throw new UncheckedIOException("The pin of " + node + " could not be written: " + e.getMessage(), e);
        }
        pins.merge(node, pin, FileTrustStore::keepLastSeen);
        return pin;
    }

    /** {@link #seen} does not wait for the disk, so it may have changed the old pin while the new one was written. */
    private static Pin keepLastSeen(Pin old, Pin next) {
        Instant seen = old.lastSeen();
        return seen != null && old.publicKey().equals(next.publicKey()) ? next.seenAt(seen) : next;
    }

    /** The keys pinned for the node before, with those in between. */
    private static List<String> predecessors(@Nullable Pin old, List<String> between, PublicKey key) {
        Set<String> keys = new LinkedHashSet<>(old == null ? List.of() : old.predecessors());
        if (old != null) {
            keys.add(old.publicKey().fingerprint());
        }
        keys.addAll(between);
        keys.remove(key.fingerprint());
        List<String> all = List.copyOf(keys);
        return all.subList(Math.max(0, all.size() - Pin.MAX_PREDECESSORS), all.size());
    }

    /**
     * Applies what a handshake decided, unless the node's pin has changed since. So only one of two peers that claim
     * one name at once is believed, and no operator's pin is replaced. Durable on return.
     *
     * @return whether the key is the pinned one now
     * @throws TrustStoreFullException if the store holds its maximum
     * @throws UncheckedIOException if the pin could not be written; the store is as it was before
     */
    public synchronized boolean apply(PinChange change) {
        Pin old = pins.get(change.node());
        if (!Objects.equals(change.replaces(), old == null ? null : old.publicKey())) {
            return old != null && old.publicKey().equals(change.publicKey());
        }
        if (old == null && pins.size() >= maxPins) {
            throw new TrustStoreFullException(maxPins);
        }
        if (old != null && old.publicKey().equals(change.publicKey())) {
            put(old.followedUpTo(change.followed()));
            return true;
        }
        put(new Pin(
                change.node(),
                change.publicKey(),
                clock.instant(),
                null,
                old == null ? Pin.Source.TOFU : Pin.Source.SUCCESSION,
                predecessors(old, change.predecessors(), change.publicKey()),
                change.followed()));
        return true;
    }

    @Override
    public synchronized boolean remove(NodeId node) {
        if (!pins.containsKey(node)) {
            return false;
        }
        try {
            directory.remove(node, pins);
        } catch (IOException e) {
            throw new UncheckedIOException("The pin of " + node + " could not be removed: " + e.getMessage(), e);
        }
        log.atInfo().log("The key of {} is not pinned any more", node);
        return true;
    }

    /**
     * Frees a slot if the store is full, by dropping the least recently seen first-use pin of a node that is not in the
     * roster, or else of a dead or departed member. A pin by succession stays: it may continue an operator's.
     *
     * @throws UncheckedIOException if it could not be removed
     */
    public synchronized void prune(Roster roster) {
        if (pins.size() < maxPins) {
            return;
        }
        NodeId gone = leastRecentlySeen(node -> roster.member(node).isEmpty())
                .or(() -> leastRecentlySeen(node -> roster.member(node)
                        .filter(member -> member.status().isPresent())
                        .isEmpty()))
                .orElse(null);
        if (gone != null && remove(gone)) {
            log.atWarn()
                    .addKeyValue("peer", gone)
                    .log("A new node displaces the pin of {}: remove pins, or raise barrel.p2p.auth.max-pins", gone);
        }
    }

    private Optional<NodeId> leastRecentlySeen(Predicate<NodeId> which) {
        return pins.values().stream()
                .filter(pin -> pin.source() == Pin.Source.TOFU && which.test(pin.node()))
                .min(Comparator.comparing(pin -> Objects.requireNonNullElse(pin.lastSeen(), pin.addedAt())))
                .map(Pin::node);
    }

    @Override
    public void seen(NodeId node) {
        pins.computeIfPresent(node, (name, pin) -> pin.seenAt(clock.instant()));
    }
}
