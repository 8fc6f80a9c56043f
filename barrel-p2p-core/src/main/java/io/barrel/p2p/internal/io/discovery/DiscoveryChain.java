package io.barrel.p2p.internal.io.discovery;

import io.barrel.p2p.discovery.Contact;
import io.barrel.p2p.discovery.DiscoveryBackend;
import io.barrel.p2p.discovery.DnsDiscovery;
import io.barrel.p2p.discovery.FileDiscovery;
import io.barrel.p2p.discovery.StaticDiscovery;
import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.concurrent.EarlyReads;
import io.barrel.p2p.internal.base.error.FileProblem;
import io.barrel.p2p.internal.base.error.ProcessLimit;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Queries several backends in sequence. If one fails, only its own contacts are missing, and lasting failures are
 * {@link #problems} until that call succeeds. An interrupt ends the backend that is running, not the chain.
 *
 * <p>Blocks as its backends do. The {@code -discovery} and {@code -announcement} threads call the backends, each of
 * which has a lock. The failures are in a concurrent map, which any thread reads.
 */
public final class DiscoveryChain {

    /** The maximum number of contacts of one look-up. */
    public static final int MAX_CONTACTS = 4_096;

    /** How often a node calls {@link #renew}. */
    public static final Duration RENEWAL = Duration.ofMinutes(10);

    private static final String ANNOUNCEMENT = "announcement";
    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.discovery.DiscoveryChain");

    private final List<SerializedBackend> backends;
    private final List<SerializedBackend> registries;

    /** Why calls failed when they were last made. */
    private final Map<Call, Failure> failures = new ConcurrentHashMap<>();

    private volatile boolean overflowed;

    private record Call(SerializedBackend backend, String operation) {

        String reason(Throwable failure) {
            return operation + " failed: " + FileProblem.of(failure);
        }
    }

    /** A single failed look-up is not lasting: in a cluster, the next one may be minutes away. */
    private record Failure(String reason, String fix, boolean lasting) {}

    /** A chain of those backends, which may be none. */
    public DiscoveryChain(List<DiscoveryBackend> backends) {
        this.backends = backends.stream().map(SerializedBackend::new).toList();
        this.registries = this.backends.stream()
                .filter(backend -> backend.backend() instanceof NodeRegistry)
                .toList();
    }

    /**
     * The contacts of all backends in their order, then those behind DNS names, then those of registries, so that a
     * database that is down delays no other source; each once, at most {@link #MAX_CONTACTS}. The same address under
     * two names, or with and without a name, is two contacts: the name may be out of date.
     *
     * @param found receives each contact as soon as it is known, within this call
     * @return why backends failed, by their names
     */
    public Map<String, String> contacts(Consumer<Contact> found) {
        Map<String, String> failed = new LinkedHashMap<>();
        lookUp(found, (call, failure) -> onFailed(call, failure, failed));
        return failed;
    }

    /**
     * As {@link #contacts}, but a failure leads to no {@link #problems problem}: the name of a seed node may not
     * resolve for as long as that node is down.
     */
    public Map<String, String> poll(Consumer<Contact> found) {
        Map<String, String> failed = new LinkedHashMap<>();
        lookUp(found, (call, failure) -> {
            String name = call.backend().backend().name();
            failed.put(name, call.reason(failure));
            log.atDebug()
                    .addKeyValue("sourceName", name)
                    .log("Discovery backend '{}': {}", name, LogSafeText.of(call.reason(failure)));
        });
        return failed;
    }

    private void lookUp(Consumer<Contact> found, BiConsumer<Call, Throwable> onFailed) {
        Set<Contact> all = new HashSet<>();
        Consumer<Contact> each = contact -> {
            Objects.requireNonNull(contact, "a backend returned a null contact");
            if (all.size() >= MAX_CONTACTS) {
                overflow();
            } else if (all.add(contact)) {
                found.accept(contact);
            }
        };
        SerializedBackend.BackendCall direct = target -> {
            if (target instanceof IncrementalDiscovery incremental) {
                incremental.report(each);
            } else {
                target.contacts().forEach(each);
            }
        };
        for (SerializedBackend backend : backends) {
            if (!registries.contains(backend)) {
                invoke(new Call(backend, "look-up of contacts"), direct, onFailed);
            }
        }
        for (SerializedBackend backend : backends) {
            if (backend.backend() instanceof IncrementalDiscovery incremental) {
                invoke(new Call(backend, "look-up of DNS names"), target -> incremental.resolve(each), onFailed);
            }
        }
        registries.forEach(registry -> invoke(new Call(registry, "look-up of contacts"), direct, onFailed));
    }

    /** Whether a backend may list a node that does not list this one, as a directory or a registry never does. */
    public boolean hasOneWaySource() {
        return backends.stream()
                .map(SerializedBackend::backend)
                .anyMatch(backend -> !(backend instanceof FileDiscovery || backend instanceof NodeRegistry));
    }

    /** Whether there is no source but lists without DNS names, and a directory that only this node uses. */
    public boolean hasOnlyFixedLists(Path dataDir) {
        return isConclusive() && registries.isEmpty() && !hasDirectoryOutside(dataDir);
    }

    /**
     * Whether a look-up without contacts and failures proves that there is no other node. True for static lists,
     * directories and registries. DNS may list only nodes that are ready, and of other backends nothing is known.
     */
    public boolean isConclusive() {
        return backends.stream().map(SerializedBackend::backend).allMatch(DiscoveryChain::isConclusive);
    }

    private static boolean isConclusive(DiscoveryBackend backend) {
        return backend instanceof FileDiscovery
                || backend instanceof NodeRegistry
                || (backend instanceof StaticDiscovery list && !list.hasDnsNames());
    }

    /** The first contact of the first static list, as of the last look-up; empty if that is a DNS name. */
    public Optional<Contact> firstStaticSeed() {
        return backends.stream()
                .map(SerializedBackend::backend)
                .filter(StaticDiscovery.class::isInstance)
                .findFirst()
                .flatMap(list -> ((StaticDiscovery) list).first());
    }

    /** What DNS and the backends of the application list now. One that fails lists nothing. */
    public List<Contact> dnsContacts() {
        List<Contact> found = new ArrayList<>();
        backends.stream()
                .filter(backend -> !isConclusive(backend.backend()))
                .forEach(backend -> invoke(backend, "look-up of peers", new LinkedHashMap<>(), target -> {
                    if (target instanceof IncrementalDiscovery incremental) {
                        incremental.resolve(found::add);
                    } else {
                        found.addAll(target.contacts());
                    }
                }));
        return found;
    }

    /**
     * Whether each node that may dial this one is listed where this node looks: in a shared directory, or in a
     * registry. Beside a list of contacts, a registry lacks the nodes that a rolling update has not replaced yet.
     */
    public boolean listsAllNodes(Path dataDir) {
        return hasDirectoryOutside(dataDir)
                || (!registries.isEmpty()
                        && backends.stream().noneMatch(backend -> backend.backend() instanceof StaticDiscovery));
    }

    /** The backend that is a registry; a node has one at most. */
    public Optional<NodeRegistry> registry() {
        return registries.stream()
                .map(backend -> (NodeRegistry) backend.backend())
                .findFirst();
    }

    /** Whether nodes find each other through a directory that they share. */
    public boolean hasDirectoryOutside(Path dataDir) {
        return backends.stream()
                .anyMatch(
                        serialized -> serialized.backend() instanceof FileDiscovery files && !files.isWithin(dataDir));
    }

    /**
     * Advice for the operator of a node that has found no contact, as a clause: where it has searched, or if nothing
     * is configured, which settings would help.
     */
    public String adviceWhenAlone(Path dataDir) {
        Path byDefault = dataDir.resolve("discovery").toAbsolutePath().normalize();
        Set<String> configured = new LinkedHashSet<>();
        for (SerializedBackend serialized : backends) {
            if (serialized.backend() instanceof NodeRegistry registry) {
                configured.add(registry.location());
            } else if (!(serialized.backend() instanceof FileDiscovery files)) {
                configured.add("the backend '" + serialized.backend().name() + "'");
            } else if (!files.directory().equals(byDefault)) {
                configured.add("the directory " + files.directory());
            }
        }
        if (!configured.isEmpty()) {
            return "it keeps looking in " + String.join(" and ", configured);
        }
        // Without the file backend, discovery.dir has no effect.
        return "barrel.p2p.contact-nodes" + (backends.isEmpty() ? "" : " or barrel.p2p.discovery.dir")
                + " would let it find others";
    }

    private void overflow() {
        if (!overflowed) {
            overflowed = true;
            log.atWarn().log("More than {} contacts were found; the others are not tried", MAX_CONTACTS);
        }
    }

    /** Announces this node through all backends. */
    public void announce(Peer self) {
        backends.forEach(backend -> announce(backend, self));
    }

    private void announce(SerializedBackend backend, Peer self) {
        invoke(backend, ANNOUNCEMENT, new LinkedHashMap<>(), target -> target.announce(self));
    }

    /**
     * Announces this node again: through backends that expect it from time to time, and through those where
     * {@link #announce} failed.
     */
    public void renew(Peer self) {
        for (SerializedBackend backend : backends) {
            if (backend.backend() instanceof FileDiscovery || failures.containsKey(new Call(backend, ANNOUNCEMENT))) {
                announce(backend, self);
            }
        }
    }

    /** Withdraws what {@link #announce} announced, in all backends. */
    public void withdraw(NodeId self) {
        Map<String, String> failed = new LinkedHashMap<>();
        backends.forEach(backend -> invoke(backend, "withdrawal", failed, target -> target.withdraw(self)));
        failures.clear();
        if (!failed.isEmpty()) {
            log.atWarn().log("Discovery may still list this node: {}", LogSafeText.of(failed.toString()));
        }
    }

    /** Some of the endpoint files written a day or more before this node's own; at most 64 of each directory. */
    public List<StaleEndpoint> outdated() {
        List<StaleEndpoint> outdated = new ArrayList<>();
        files(files -> outdated.addAll(files.outdated()));
        return outdated;
    }

    /** Deletes an endpoint file of a node that is gone, unless it was written since. */
    public void remove(StaleEndpoint outdated) {
        files(files -> files.remove(outdated));
    }

    private void files(FileCall call) {
        for (SerializedBackend backend : backends) {
            if (backend.backend() instanceof FileDiscovery files) {
                invoke(backend, "removal of old files", new LinkedHashMap<>(), target -> call.run(files));
            }
        }
    }

    /** The backends that fail, except for a registry, which reports its database itself. Does not block. */
    public Stream<Problem> problems() {
        return failures.entrySet().stream()
                .filter(failure -> failure.getValue().lasting())
                .filter(failure -> !registries.contains(failure.getKey().backend()))
                .map(failure -> ProblemCode.DISCOVERY_FAILING.warning(
                        failure.getKey().backend().backend().name(),
                        "Nodes may not find each other, because the "
                                + failure.getValue().reason() + ".",
                        failure.getValue().fix()));
    }

    /**
     * Whether a backend belongs to this library. A class that such a backend lacks is missing from the node itself; the
     * failure of any other backend concerns only that backend.
     */
    private static boolean isBuiltIn(DiscoveryBackend backend) {
        return backend instanceof StaticDiscovery
                || backend instanceof FileDiscovery
                || backend instanceof DnsDiscovery;
    }

    private void invoke(
            SerializedBackend backend,
            String operation,
            Map<String, String> failed,
            SerializedBackend.BackendCall call) {
        invoke(new Call(backend, operation), call, (key, failure) -> onFailed(key, failure, failed));
    }

    private void invoke(Call key, SerializedBackend.BackendCall call, BiConsumer<Call, Throwable> onFailed) {
        Consumer<Throwable> handler = failure -> {
            if (failure instanceof Error error && isBuiltIn(key.backend().backend())) {
                throw error;
            }
            onFailed.accept(key, failure);
        };
        if (EarlyReads.allowIn(() -> ApplicationCode.run(() -> key.backend().invoke(call), handler))) {
            failures.remove(key);
        }
        // An interrupt was meant for this backend, even if it came too late; the next one has its own time.
        Thread.interrupted();
    }

    private void onFailed(Call call, Throwable failure, Map<String, String> failed) {
        String name = call.backend().backend().name();
        String reason = call.reason(failure);
        failed.put(name, reason);
        boolean lasting = failures.containsKey(call) || call.operation().equals(ANNOUNCEMENT);
        String fix = ProcessLimit.remedy(failure)
                .orElse("Repair that source, or correct barrel.p2p.contact-nodes and barrel.p2p.discovery.*.");
        if (failures.put(call, new Failure(reason, fix, lasting)) == null) {
            // The message of a checked exception says enough; anything else is a defect and needs its stack trace.
            (failure instanceof IOException ? log.atInfo() : log.atWarn().setCause(failure))
                    .addKeyValue("sourceName", name)
                    .log("Discovery backend '{}': {}", name, LogSafeText.of(reason));
        }
    }

    @FunctionalInterface
    private interface FileCall {
        void run(FileDiscovery files) throws IOException;
    }
}
