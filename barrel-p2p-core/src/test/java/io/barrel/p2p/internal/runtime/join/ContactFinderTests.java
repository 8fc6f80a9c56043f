package io.barrel.p2p.internal.runtime.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.discovery.Contact;
import io.barrel.p2p.internal.io.link.DialFailure;
import io.barrel.p2p.internal.io.link.DialRequest;
import io.barrel.p2p.internal.io.link.FakeLink;
import io.barrel.p2p.internal.io.link.ManualLoop;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContactFinderTests {

    private static final Peer SELF = peer("self", 1);
    private static final DialFailure UNREACHABLE =
            new DialFailure(DialFailure.Kind.UNREACHABLE, null, "nothing answered");
    private static final DialFailure OURSELVES =
            new DialFailure(DialFailure.Kind.AUTHENTICATION, AuthFailure.SELF, "self");

    private final ManualLoop loop = new ManualLoop();

    @AutoClose("shutdownNow")
    private final ExecutorService worker = Executors.newSingleThreadExecutor();

    private final List<DialRequest> dials = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private Optional<Peer> linked = Optional.empty();
    private final SeedTable table = new SeedTable(() -> SELF, new FakeRoster(), loop::now);
    private final ContactFinder finder = new ContactFinder(table, loop, worker, dials::add, node -> linked);

    @Test
    void triesOneAfterTheOtherAndTheNextAtOnceWhenOneFails() {
        find(contact("a", 2), contact("b", 3), contact("c", 4));
        assertThat(dials).hasSize(1);

        loop.advance(249);
        assertThat(dials).hasSize(1);
        loop.advance(1);
        assertThat(dials).hasSize(2);
        finder.dialFailed(dials.get(0), UNREACHABLE);

        assertThat(dials).extracting(dial -> dial.address().port()).containsExactly(2, 3, 4);
        assertThat(events).isEmpty();
    }

    /** Dead contacts fail after the bound of their dial. */
    @Test
    void the257thContactIsTriedWithinThreeSecondsThoughAllBeforeItAreSilent() {
        find(contacts(257));

        letTimePass(3_000);

        assertThat(dials).extracting(dial -> dial.address().port()).contains(257 + 1);
    }

    @Test
    @Tag("long")
    void everyOneOfFourThousandSilentContactsIsTriedOnce() {
        find(contacts(4_096));

        letTimePass(60_000);

        assertThat(dials).extracting(DialRequest::address).hasSize(4_096).doesNotHaveDuplicates();
        assertThat(events).singleElement().asString().startsWith("nobody of 4096");
    }

    /** The second search skips the addresses that the first has dialled. */
    @ParameterizedTest
    @CsvSource({"SELF, true", "DATABASE_MISMATCH, false"})
    void nodeIsListedAloneOnlyIfEachAddressLeadsToItself(AuthFailure failure, boolean alone) {
        Contact[] listed = {new Contact(null, SELF.address()), new Contact(null, address(2))};

        ContactAttempts first = find(listed);
        finder.dialFailed(dials.get(0), new DialFailure(DialFailure.Kind.AUTHENTICATION, failure, "no peer"));
        ContactAttempts second = find(listed);

        assertThat(dials).hasSize(1);
        assertThat(List.of(first.listsOnlySelf(), second.listsOnlySelf())).containsOnly(alone);
    }

    private static Contact[] contacts(int count) {
        return IntStream.rangeClosed(2, count + 1)
                .mapToObj(port -> new Contact(null, address(port)))
                .toArray(Contact[]::new);
    }

    private void letTimePass(int millis) {
        Map<DialRequest, Long> ends = new LinkedHashMap<>();
        for (int passed = 0; passed < millis; passed += 10) {
            loop.advance(10);
            dials.forEach(dial -> ends.putIfAbsent(dial, loop.now() + 3_000));
            ends.forEach((dial, end) -> {
                if (end == loop.now()) {
                    finder.dialFailed(dial, UNREACHABLE);
                }
            });
        }
    }

    @Test
    void contactsAreTriedWhileOthersAreStillLookedFor() {
        CountDownLatch found = new CountDownLatch(1);
        CountDownLatch never = new CountDownLatch(1);
        finder.find(
                contacts -> {
                    contacts.accept(contact("a", 2));
                    found.countDown();
                    await(never);
                    return Map.of();
                },
                contact -> false,
                this::reached,
                this::exhausted);

        await(found);
        loop.advance(0);

        assertThat(dials).hasSize(1);
        never.countDown();
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void searchIsExhaustedOnceAllHaveFailed() {
        find(contact("a", 2), contact("b", 3));
        loop.advance(1_000);

        dials.forEach(dial -> finder.dialFailed(dial, UNREACHABLE));

        assertThat(events).hasSize(1);
        assertThat(events.get(0)).startsWith("nobody of 2").contains("nothing answered");
    }

    @Test
    void skipsItselfByNameByAddressAndByWhatAnswered() {
        find(new Contact(SELF.node(), address(7)), new Contact(null, SELF.address()), new Contact(null, address(8)));
        finder.dialFailed(dials.get(0), OURSELVES);
        assertThat(events).hasSize(1);

        find(new Contact(null, address(8)));

        assertThat(dials).hasSize(1);
        assertThat(events.get(1)).startsWith("nobody of 0");
        loop.advance(10_000);
        find(new Contact(null, address(8)));
        assertThat(dials).hasSize(2);
    }

    @Test
    void contactThatIsLinkedNeedsNoDial() {
        linked = Optional.of(peer("a", 2));

        find(contact("a", 2));

        assertThat(dials).isEmpty();
        assertThat(events).containsExactly("reached a@test");
        assertThat(table.wasReached(contact("a", 2))).isTrue();
        assertThat(table.wasReached(contact("b", 3))).isFalse();
    }

    @Test
    void contactThatAnswersAfterAnotherIsStillToBeJoinedThrough() {
        find(contact("a", 2), contact("b", 3));
        loop.advance(250);

        dials.forEach(dial -> finder.linkUp(FakeLink.to(NodeId.of("any@test")), dial));

        assertThat(events).containsExactly("reached any@test");
        assertThat(table.wasReached(contact("a", 2))).isTrue();
        assertThat(table.wasReached(contact("b", 3))).isFalse();
    }

    @Test
    void failingSourceExhaustsTheSearch() {
        finder.find(
                found -> {
                    throw new IOException("no such zone");
                },
                contact -> false,
                this::reached,
                this::exhausted);

        settle();

        assertThat(events).singleElement().asString().startsWith("nobody of 0").contains("no such zone");
    }

    @Test
    void hangingSourceTimesOutEvenIfItNeverStarted() {
        CountDownLatch never = new CountDownLatch(1);
        ContactFinder.Source hanging = found -> {
            await(never);
            await(never);
            found.accept(contact("late", 9));
            return Map.of();
        };
        finder.find(hanging, contact -> false, this::reached, this::exhausted);
        finder.find(source(contact("a", 2)), contact -> false, this::reached, this::exhausted);

        loop.advance(10_000);

        assertThat(events).hasSize(2).allMatch(line -> line.contains("longer than 10000 ms"));
        never.countDown();
    }

    @Test
    void stoppedWorkerExhaustsTheSearch() {
        worker.shutdownNow();

        finder.find(source(contact("a", 2)), contact -> false, this::reached, this::exhausted);
        loop.advance(0);

        assertThat(events).singleElement().asString().startsWith("nobody of 0");
    }

    private ContactAttempts find(Contact... contacts) {
        ContactAttempts attempts = finder.find(source(contacts), contact -> false, this::reached, this::exhausted);
        settle();
        return attempts;
    }

    private static ContactFinder.Source source(Contact... contacts) {
        return found -> {
            List.of(contacts).forEach(found);
            return Map.of();
        };
    }

    private void settle() {
        // All that was looked for has been found then.
        CompletableFuture.runAsync(() -> {}, worker).join();
        Awaitility.await().until(() -> {
            int before = dials.size() + events.size();
            loop.advance(0);
            return dials.size() + events.size() > before;
        });
    }

    private static Contact contact(String name, int port) {
        return new Contact(NodeId.of(name + "@test"), address(port));
    }

    private static Peer peer(String name, int port) {
        return new Peer(NodeId.of(name + "@test"), address(port));
    }

    private static PeerAddress address(int port) {
        return new PeerAddress("127.0.0.1", port);
    }

    private void reached(Peer contact) {
        events.add("reached " + contact.node());
    }

    private void exhausted(ContactAttempts attempts) {
        events.add("nobody of " + attempts.known() + ": " + attempts.summary());
    }
}
