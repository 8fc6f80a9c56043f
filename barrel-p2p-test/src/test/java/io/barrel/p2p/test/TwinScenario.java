package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.backup.ExportOptions;
import io.barrel.p2p.backup.ImportMode;
import io.barrel.p2p.event.MemberSuspected;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.internal.node.EntryChange;
import io.barrel.p2p.leader.Leadership;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.MapOptions;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.test.internal.TestDirectories;
import io.barrel.p2p.test.internal.memory.MemoryHost;
import io.barrel.p2p.test.internal.memory.MemoryNetwork;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Full nodes under virtual time: healthy members, and processes that run from copies of one disk. It keeps an outside
 * record of acknowledged writes and of the work that each process starts.
 */
final class TwinScenario implements AutoCloseable {

    private static final NodeId TWIN = NodeId.of("m2-twin@test");
    private static final Duration SECOND = Duration.ofSeconds(1);

    final SplittableRandom random;

    private final MemoryNetwork network;
    private final TestDirectories directories = TestDirectories.create();
    private final List<Instance> all = new ArrayList<>();
    private final List<Instance> members = new ArrayList<>();
    private final List<String> contacts = new ArrayList<>();
    private final List<NodeEvent> harm = new ArrayList<>();
    private int writes;

    /** Starts one to three members, or more than an active view holds. */
    TwinScenario(long seed) {
        random = new SplittableRandom(seed);
        network = new MemoryNetwork(seed);
        if (random.nextBoolean()) {
            network.enableIcmp(false);
        }
        int size = random.nextInt(5) == 0 ? 9 : random.nextInt(1, 4);
        for (int i = 1; i <= size; i++) {
            Instance member = new Instance(NodeId.of("m" + i + "@test"), newAddress());
            contacts.add(member.host.address().toString());
            member.p2p.subscribe(MemberSuspected.class, event -> {
                if (!event.node().equals(TWIN)) {
                    harm.add(event);
                }
            });
            members.add(member.start());
        }
    }

    PeerAddress newAddress() {
        return new PeerAddress("10.0.0." + (all.size() + 1), 9_100);
    }

    /** A process that has been a member, and has stopped. */
    Instance original() {
        Instance original = new Instance(TWIN, newAddress()).start();
        run(3, 5);
        original.p2p.stop();
        return original;
    }

    /** Returns how many it has killed. */
    int killMembers() {
        members.forEach(Instance::kill);
        return members.size();
    }

    /** Lets a random number of seconds pass, in each of which every running twin tries a write. */
    void run(int min, int max) {
        for (long left = random.nextLong(min * 1_000L, max * 1_000L + 1); left > 0; left -= 1_000) {
            all.stream().filter(Instance::isRunningTwin).forEach(Instance::write);
            network.time().advance(Duration.ofMillis(Math.min(left, 1_000)));
        }
    }

    /** The process that the first member lists under the name of the twins. */
    Instance listed() {
        PeerAddress address = members.get(0).addressOfTwin();
        return all.stream()
                .filter(each -> each.host.address().equals(address))
                .findFirst()
                .orElseThrow();
    }

    /** Checks that for five seconds the winner is a working member, and that the losers do nothing. */
    void check(Instance winner, Instance... losers) {
        List<String> due = List.copyOf(winner.acknowledged);
        all.forEach(each -> each.record.clear());
        List<CompletableFuture<?>> calls = new ArrayList<>();
        for (Instance member : members) {
            calls.add(member.call(TWIN));
            calls.add(winner.call(member.name));
        }
        members.get(0)
                .p2p
                .reminders()
                .schedule(
                        "topic",
                        "reminder-" + writes,
                        Reminder.at(winner.host.clock().instant().plus(SECOND)));
        run(5, 5);
        for (Instance member : members) {
            assertThat(due)
                    .filteredOn(key -> member.map().get(key).isEmpty())
                    .as("acknowledged writes that %s lacks", member.name)
                    .isEmpty();
            assertThat(member.addressOfTwin()).isEqualTo(winner.host.address());
            assertThat(member.p2p.roster().count(MemberStatus.ALIVE))
                    .as("alive")
                    .isEqualTo(members.size() + 1);
        }
        assertThat(calls).as("calls").allSatisfy(call -> assertThat(call).isCompleted());
        assertThat(winner.record).as("the winner").containsOnly("write", "tick", "reminder", "lead", "call");
        assertThat(winner.p2p.joinStatus().isBlocked()).as("winner is unready").isFalse();
        for (Instance loser : losers) {
            assertThat(loser.record).as("the loser").isNotEmpty().allMatch(line -> line.contains("later start"));
            assertThat(loser.p2p.joinStatus().isBlocked())
                    .as("loser is unready")
                    .isTrue();
            assertThat(loser.p2p.problems().current())
                    .anyMatch(problem -> problem.fix().contains("store/import"));
        }
        assertThat(harm).as("harm to healthy members").isEmpty();
    }

    /** Follows the advice of the loser's problem, and checks that a member then has all that it has acknowledged. */
    void rescueWrites(Instance loser) {
        Instance member = members.get(0);
        ByteArrayOutputStream export = new ByteArrayOutputStream();
        try {
            loser.p2p.backups().export(ExportOptions.DEFAULT, export);
            member.p2p.backups().importLines(new ByteArrayInputStream(export.toByteArray()), ImportMode.KEEP_VERSIONS);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        assertThat(loser.acknowledged)
                .isNotEmpty()
                .allMatch(key -> member.map().get(key).isPresent());
    }

    @Override
    public void close() {
        all.forEach(Instance::kill);
        directories.close();
    }

    /** One process, with its own disk. */
    final class Instance {

        final MemoryHost host;
        final BarrelP2p p2p;

        /** What the process has done, and why its writes have failed, since the last check began. */
        final Set<String> record = new HashSet<>();

        private final NodeId name;
        private final Path directory = directories.of(NodeId.of("disk@" + all.size()));
        private final List<String> acknowledged = new ArrayList<>();
        private @Nullable Leadership leadership;
        private boolean paused;

        private Instance(NodeId name, PeerAddress address) {
            this.name = name;
            host = network.host(address);
            BarrelP2pConfig.Builder config = BarrelP2pConfig.builder()
                    .nodeName(name)
                    .dataDir(directory)
                    .contactNodes(List.copyOf(contacts))
                    // Signatures would take most of the time.
                    .auth(AuthConfig.builder()
                            .enabled(false)
                            .cookie(Cookie.of("twins"))
                            .build());
            host.configure(config);
            p2p = BarrelP2p.create(config.build(), host);
            all.add(this);
        }

        /** Another process of this node, with an empty disk. */
        Instance namesake(PeerAddress address) {
            return new Instance(name, address);
        }

        /** Another process of this node, with a copy of this disk. */
        Instance copy(PeerAddress address) {
            Instance copy = namesake(address);
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.toList()) {
                    Files.copy(
                            file,
                            copy.directory.resolve(directory.relativize(file)),
                            StandardCopyOption.COPY_ATTRIBUTES);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            host.store(directory)
                    .load()
                    .entries()
                    .forEach((state, entries) -> copy.host
                            .store(directory)
                            .write(entries.stream()
                                    .map(entry -> new EntryChange(state, entry.key(), entry, true, false))
                                    .toList()));
            return copy;
        }

        Instance start() {
            p2p.start();
            p2p.messaging().handle("echo", MessageHandler.replying(message -> {
                record.add("call");
                return ByteBuffer.allocate(1);
            }));
            if (name.equals(TWIN)) {
                p2p.schedules().schedule("job", Recurrence.every(SECOND), tick -> record.add("tick"));
                p2p.reminders().handle("topic", reminder -> record.add("reminder"));
                p2p.leaders().campaign("election").listen(given -> leadership = given);
            }
            return this;
        }

        void pause(int minSeconds, int maxSeconds) {
            paused = true;
            host.pause();
            run(minSeconds, maxSeconds);
            paused = false;
            host.resume();
        }

        void kill() {
            host.crash();
            p2p.stop(Duration.ZERO);
        }

        void killOrStop() {
            if (random.nextBoolean()) {
                kill();
            } else {
                p2p.stop();
            }
        }

        private boolean isRunningTwin() {
            return name.equals(TWIN) && !paused && p2p.node().isPresent();
        }

        private PeerAddress addressOfTwin() {
            return p2p.roster().member(TWIN).orElseThrow().address();
        }

        private ReplicatedMap<String, String> map() {
            return p2p.maps()
                    .map(
                            "map",
                            MapFormat.TEXT,
                            MapFormat.TEXT,
                            MapOptions.builder().build());
        }

        private CompletableFuture<?> call(NodeId node) {
            return p2p.messaging()
                    .request(node, "echo", ByteBuffer.allocate(1), Duration.ofSeconds(4))
                    .toCompletableFuture();
        }

        private void write() {
            if (leadership != null && leadership.isHeld()) {
                record.add("lead");
            }
            // Keeps a conversation open across the changes of incarnation.
            var unused = call(members.get(0).name);
            String key = "key-" + writes++;
            map().put(key, "value").whenComplete((done, failure) -> {
                record.add(failure == null ? "write" : failure.toString());
                if (failure == null) {
                    acknowledged.add(key);
                }
            });
        }
    }
}
