package io.barrel.p2p.spring.boot.actuate;

import static io.barrel.p2p.browser.Page.awaitPage;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.schedule.JobOptions;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.shard.ShardGroup;
import io.barrel.p2p.shard.ShardListener;
import io.barrel.p2p.shard.ShardOptions;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.stream.PeerStream;
import io.barrel.p2p.stream.StreamHandler;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.springframework.boot.WebApplicationType;

/** The page of a node among three, in a browser. */
class ConsoleIT extends InBrowserTest {

    private static final String MARKUP = "<img src=x onerror=\"window.struck=1\"><script>window.struck=1</script>";
    private static final String LEADERS = "Leader of each election";
    private static final String JOBS = "Runs of each job, in the time zone of this browser";
    private static final String LAST_RUNS = "Last runs, latest first";
    private static final String TRIALS = "trial-ends";
    private static final String MOMENT = "\\d+ \\w+, \\d\\d:\\d\\d:\\d\\d";
    private static final String TIME = "\\d+(\\.\\d+)? ms";

    private final List<NodeApplication> applications = new ArrayList<>();
    private @Nullable Path directory;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        this.directory = directory;
        BarrelP2p node = application("one", WebApplicationType.SERVLET, "management.endpoint.p2p.access=unrestricted")
                .node();
        List.of("exports", "rollup").forEach(node.leaders()::campaign);
        awaitPage(() -> assertThat(node.leaders().isLeader("exports")).isTrue());
        NodeApplication second = application("two", WebApplicationType.NONE, "barrel.p2p.metadata.note=" + MARKUP);
        NodeApplication third = application("three", WebApplicationType.NONE);
        second.node().services().register("prices", Map.of("currency", "EUR"), MessageHandler.consuming(message -> {}));
        second.node().services().register(MARKUP, Map.of("<b>", MARKUP), MessageHandler.consuming(message -> {}));
        List.of("exports", MARKUP).forEach(second.node().leaders()::campaign);
        divide(node, "mailboxes", 8);
        divide(second.node(), "mailboxes", 8);
        divide(second.node(), MARKUP, 1);
        second.node().schedules().schedule("invoices", Recurrence.every(Duration.ofDays(1)), run -> {});
        second.node().maps().map(MARKUP, MapFormat.TEXT, MapFormat.TEXT).put(MARKUP, MARKUP);
        AtomicBoolean ran = new AtomicBoolean();
        JobOptions noRetry = JobOptions.builder().attempts(1).build();
        second.node().schedules().schedule(MARKUP, Recurrence.every(Duration.ofSeconds(2)), noRetry, run -> {
            if (!ran.getAndSet(true)) {
                throw new IllegalStateException(MARKUP);
            }
        });
        remind(second.node().reminders());
        awaitPage(() -> assertThat(third.node().shards().groups()).hasSize(2));
        divide(third.node(), "mailboxes", 9);
        strangerKnocks();
    }

    /** One reminder that fails, two that wait, and one that nobody handles. */
    private static void remind(Reminders reminders) {
        reminders.handle(TRIALS, occurrence -> {
            if (occurrence.job().equals(MARKUP)) {
                throw new IllegalStateException(MARKUP);
            }
        });
        reminders.schedule(TRIALS, MARKUP, Reminder.in(Duration.ZERO).attempts(1));
        reminders.schedule(TRIALS, "alice", Reminder.in(Duration.ofDays(3)));
        reminders.schedule(TRIALS, "bob", Reminder.in(Duration.ofDays(4)));
        reminders.schedule(MARKUP, "carol", Reminder.at(Instant.now().minus(Duration.ofHours(1))));
    }

    private static void divide(BarrelP2p node, String group, int partitions) {
        node.shards().join(group, ShardOptions.builder().partitions(partitions).build(), new Idle());
    }

    private NodeApplication application(String name, WebApplicationType type, String... properties) {
        String[] contact =
                applications.isEmpty() ? new String[0] : new String[] {"barrel.p2p.contact-nodes=" + first().contact()};
        NodeApplication started = NodeApplication.start(
                type,
                List.of(),
                Objects.requireNonNull(directory).resolve(name),
                Stream.of(new String[] {"barrel.p2p.node-name=orders@" + name}, contact, properties)
                        .flatMap(Stream::of)
                        .toArray(String[]::new));
        applications.add(started);
        return started;
    }

    /** A node that does not know the secret of the cluster. */
    private void strangerKnocks() {
        BarrelP2p stranger = BarrelP2p.create(BarrelP2pConfig.builder()
                .nodeName(NodeId.of("orders@stranger"))
                .dataDir(Objects.requireNonNull(directory).resolve("stranger"))
                .bindAddress("127.0.0.1")
                .contactNodes(List.of(first().contact()))
                .auth(AuthConfig.builder().cookie(Cookie.of("another")).build())
                .build());
        stranger.start();
        awaitPage(() -> assertThat(first().json("/p2p/auth")
                        .path("failures")
                        .path("cookie_mismatch")
                        .asInt())
                .isPositive());
        stranger.stop();
    }

    @AfterAll
    void stop() {
        for (int last = applications.size() - 1; last >= 0; last--) {
            applications.get(last).close();
        }
    }

    @BeforeEach
    void open() {
        page().open(first().uri("/actuator/p2p"));
        awaitPage(
                () -> assertThat(page().nodes()).containsExactlyInAnyOrder("orders@one", "orders@two", "orders@three"));
    }

    @Test
    void drawingShowsTheNodeItsPeersAndTheRoundTripsBetween() {
        assertThat(browser().text("#node")).isEqualTo("orders@one");
        awaitPage(() -> assertThat(page().edges())
                .hasSize(2)
                .anySatisfy(edge -> assertThat(edge).matches("orders@two: (eager|lazy), " + TIME))
                .anySatisfy(edge -> assertThat(edge).matches("orders@three: (eager|lazy), " + TIME)));
        assertThat(browser().strings("return [...document.querySelectorAll('.drawing .rtt')].map(t => t.textContent)"))
                .hasSize(2)
                .allMatch(text -> text.matches(TIME));
        assertThat(page().panel("overlay")).contains("orders@one has 2 active peers of at most 5");
        awaitPage(() -> {
            assertThat(page().fact("this-node", "State")).isEqualTo("joined");
            assertThat(page().fact("this-node", "Members")).startsWith("3 alive");
        });
    }

    @Test
    void drawingFollowsANodeThatComesAndLeaves() {
        NodeApplication fourth = application("four", WebApplicationType.NONE);
        awaitPage(() -> assertThat(page().nodes()).contains("orders@four").hasSize(4));

        applications.remove(fourth);
        fourth.close();

        awaitPage(() -> {
            assertThat(page().nodes()).containsExactlyInAnyOrder("orders@one", "orders@two", "orders@three");
            assertThat(page().rows("members", "Members of the cluster, newest change first"))
                    .anyMatch(row -> row.startsWith("orders@four | left | "));
            assertThat(page().panel("events")).contains("orders@four left the cluster: left");
        });
    }

    @Test
    void eventsAppearAsTheyHappenWithoutAWordLost() {
        assertThat(browser().strings("return [...document.querySelectorAll('[role=log]')].map(e => e.ariaLabel)"))
                .containsExactly("Events, newest first");
        long before = newestEvent();
        NodeApplication third = applications.get(2);

        third.node().services().register("parcels", Map.of(), MessageHandler.consuming(message -> {}));

        awaitPage(() -> assertThat(page().panel("events")).contains("orders@three offers the service parcels"));
        assertThat(newestEvent()).isGreaterThan(before);
        assertThat(browser()
                        .strings("return [...document.querySelectorAll('.events li')].map(e => e.dataset.sequence)"))
                .satisfies(sequences -> assertThat(sequences.get(0)).isEqualTo("" + sequences.size()))
                .endsWith("1");
        awaitPage(() ->
                assertThat(page().names("services", "Instances by service")).contains("parcels"));
    }

    private long newestEvent() {
        return Long.parseLong(
                String.valueOf(browser().run("return document.querySelector('.events li')?.dataset.sequence ?? '0'")));
    }

    @Test
    void whatOthersCallThemselvesIsTextAndNothingElse() {
        awaitPage(() -> {
            assertThat(page().rows("members", "Members of the cluster, newest change first"))
                    .anyMatch(row -> row.contains("note " + MARKUP));
            assertThat(page().rows("services", "Instances by service"))
                    .anyMatch(row -> row.startsWith(MARKUP + " | orders@two | ") && row.endsWith("<b> " + MARKUP))
                    .anyMatch(row -> row.startsWith("prices | orders@two | ") && row.endsWith("currency EUR"));
            assertThat(page().rows("leaders", LEADERS)).contains(MARKUP + " | orders@two | orders@two");
            assertThat(page().panel("events")).contains("orders@two offers the service " + MARKUP);
        });

        assertThat(
                        browser()
                                .strings(
                                        "return [...document.querySelectorAll('main img, main script, main b')].map(e => e.outerHTML)"))
                .isEmpty();
        assertThat(browser().run("return typeof window.struck")).isEqualTo("undefined");
    }

    @Test
    void leaderResignsWhenTheQuestionIsAnsweredWithYes() {
        awaitPage(() -> assertThat(page().rows("leaders", LEADERS))
                .contains(
                        "exports | orders@oneResign… | orders@one, orders@two",
                        "rollup | orders@oneResign… | orders@one"));

        page().tabTo("[data-operation='leaders/exports']");
        browser().press(Keys.ENTER);
        assertThat(browser().text("dialog"))
                .startsWith("Resign from exports?")
                .contains("Another candidate takes over");
        browser().press(Keys.TAB);
        browser().press(Keys.ENTER);

        awaitPage(() -> {
            assertThat(page().panel("leaders")).contains("Resign from exports: done.");
            assertThat(page().rows("leaders", LEADERS)).anyMatch(row -> row.startsWith("exports | orders@two | "));
        });
        assertThat(page().hasFocus("#leaders"))
                .as("the focus is where the button was")
                .isTrue();
        assertThat(first().node().leaders().isLeader("exports")).isFalse();
    }

    @Test
    void shardsAreThoseOfEachNode() {
        awaitPage(() -> assertThat(page().rows("shards", "Partitions of each group"))
                .contains(MARKUP + " | 1 | orders@two 1 | 0")
                .anyMatch(row -> row.matches(
                        "mailboxes \\| 8 \\| orders@one [1-7]orders@two [1-7]orders@three conflicting \\| 0")));
        assertThat(page().panel("shards")).contains("A conflicting node gets no partitions");
    }

    @Test
    void partitionWhoseListenerThrowsIsShownAsFailed() {
        ShardListener throwing = new Idle() {
            @Override
            public void acquired(int partition, Fence fence) {
                throw new IllegalStateException("of the test");
            }
        };
        ShardGroup group = first().node()
                .shards()
                .join("broken", ShardOptions.builder().partitions(2).build(), throwing);
        try (group) {
            awaitPage(() -> assertThat(page().rows("shards", "Partitions of each group"))
                    .contains("broken | 2 | orders@one 0this node 2 failed | 2"));
            assertThat(page().panel("shards")).contains("Nobody serves a failed partition");
        }
    }

    @Test
    void mapsAreShownWithTheNumberOfTheirEntries() {
        awaitPage(() -> assertThat(page().rows("maps", "Entries of each map")).containsExactly(MARKUP + " | 1 | –"));
    }

    @Test
    void jobsAreShownWithTheirNextRunAndTheirLastFailure() {
        String midnight = "\\d+ \\w+, 00:00:00";
        awaitPage(() -> assertThat(page().rows("jobs", JOBS))
                .hasSize(2)
                .anyMatch(row ->
                        row.matches("invoices \\| every 24h \\| " + midnight + " \\| – \\| – \\| 0 \\| – \\| .+"))
                .anyMatch(row -> row.matches(Pattern.quote(MARKUP) + " \\| every 2s \\| " + MOMENT + " \\| " + MOMENT
                        + " \\| orders@two \\| 1 \\| " + MOMENT + " at orders@two, given up after 1 attempt: .*"
                        + Pattern.quote(MARKUP) + " \\| .+")));
    }

    @Test
    void jobIsPausedAndResumedWhenTheQuestionIsAnsweredWithYes() {
        for (String change : List.of("Pause", "Resume")) {
            awaitPage(
                    () -> browser().find(page().labelled(change + " invoices…")).click());
            browser().find(By.cssSelector("dialog button.decisive")).click();
            awaitPage(() -> {
                assertThat(page().panel("jobs")).contains(change + " invoices: done.");
                assertThat(page().panel("jobs").contains("paused")).isEqualTo(change.equals("Pause"));
            });
        }
    }

    @Test
    void lastRunsAreThoseOfTheJobThatIsChosen() {
        awaitPage(() -> assertThat(page().names("jobs", JOBS)).containsExactlyInAnyOrder("invoices", MARKUP));
        page().choose("jobs", MARKUP);
        awaitPage(() -> assertThat(page().rows("jobs", LAST_RUNS))
                .hasSizeBetween(2, 20)
                .allMatch(row -> row.matches(
                        MOMENT + " \\| " + MOMENT + " \\| \\d+ ms \\| orders@two \\| 1 \\| (done|given up.*)")));
        page().choose("jobs", "invoices");
        awaitPage(() -> assertThat(page().rows("jobs", LAST_RUNS)).containsExactly("None has ended yet."));
    }

    @Test
    void reminderIsRunNowOrRemovedWhenTheQuestionIsAnsweredWithYes() {
        awaitPage(() -> assertThat(page().rows("reminders", "Reminders of each topic"))
                .hasSize(2)
                .anyMatch(row -> row.startsWith(TRIALS + " | ") && row.endsWith(" | 2 | 0 | 1 | orders@two"))
                .anyMatch(row -> row.startsWith(MARKUP + " | ") && row.endsWith(" | 0 | 1 | 0 | no node")));
        page().choose("reminders", TRIALS);
        String all = "Reminders of this topic, failed ones first";
        awaitPage(() -> assertThat(page().rows("reminders", all))
                .hasSize(3)
                .first()
                .asString()
                .startsWith(MARKUP + " | failed | – | – | 1 | java.lang.IllegalStateException: " + MARKUP));
        page().assertAccessible();

        browser().find(page().labelled("Run alice now…")).click();
        assertThat(browser().text("dialog")).startsWith("Run alice now?");
        browser().find(By.cssSelector("dialog button.decisive")).click();
        awaitPage(() -> {
            assertThat(page().panel("reminders")).contains("Run alice now: done.");
            assertThat(page().rows("reminders", LAST_RUNS))
                    .hasSize(2)
                    .anyMatch(row -> row.startsWith("alice | ") && row.endsWith(" | orders@two | 1 | done"));
        });

        browser().find(page().labelled("Remove bob…")).click();
        browser().find(By.cssSelector("dialog button.decisive")).click();
        awaitPage(() -> assertThat(page().names("reminders", all)).containsExactly(MARKUP, "alice"));
        assertThat(first().node().reminders().find(TRIALS, "bob")).isEmpty();
    }

    @Test
    void gossipConnectionsAndAuthenticationAreThoseOfTheNode() {
        awaitPage(() -> {
            List<String> edges = new ArrayList<>();
            first().json("/p2p/gossip")
                    .path("eager")
                    .forEach(node -> edges.add(node.asString() + " | eager | sent in full"));
            first().json("/p2p/gossip")
                    .path("lazy")
                    .forEach(node -> edges.add(node.asString() + " | lazy | announced by id"));
            assertThat(edges).hasSize(2);
            assertThat(page().rows("gossip", "Edges of this node")).containsExactlyElementsOf(edges);
        });
        String traffic = "\\d+(\\.\\d)? k?M?B";
        awaitPage(() -> assertThat(page().rows("connections", "Links, newest first"))
                .hasSize(2)
                .allMatch(row ->
                        row.matches("orders@(two|three) \\| overlay \\| 127\\.0\\.0\\.1:\\d+ \\| (peer|this node)"
                                + " \\| identity \\| " + TIME + " \\| " + traffic
                                + " \\| \\d+\\.\\d % \\| \\d+ (s|min) \\| " + traffic + " \\| "
                                + traffic)));
        awaitPage(() -> {
            assertThat(page().rows("authentication", "Failures by reason"))
                    .hasSize(1)
                    .allMatch(row -> row.matches("cookie_mismatch \\|  \\| [1-9]\\d*"));
            assertThat(page().rows("authentication", "Handshakes since the start"))
                    .anyMatch(row -> row.matches("peers \\| [2-9]\\d* \\| [1-9]\\d*"));
        });
    }

    @Test
    void openStreamsAndHowFarTheyAreAreShown() {
        NodeApplication second = applications.get(1);
        second.node().streams().accept(MARKUP, StreamHandler.asynchronous(stream -> {}));
        PeerStream stream = first().node()
                .streams()
                .open(second.name(), MARKUP)
                .toCompletableFuture()
                .join();
        stream.write(ByteBuffer.allocate(10_000)).toCompletableFuture().join();

        awaitPage(() -> assertThat(page().rows("streams", "Open streams, newest first"))
                .singleElement()
                .asString()
                .matches(Pattern.quote(MARKUP)
                        + " \\| orders@two \\| this node \\| \\d+ s \\| 10\\.0 kB \\| 0 B \\| 0 B"));

        stream.reset(0);
        awaitPage(() -> assertThat(page().panel("streams")).contains("No open streams."));
    }

    @Test
    void identityIsRotatedWhenTheQuestionIsAnsweredWithYes() {
        String before = first().info().fingerprint();

        browser().find(page().button("rotate/identity")).click();
        assertThat(browser().text("dialog")).startsWith("Rotate identity?").contains("new Ed25519 identity");
        browser().find(By.cssSelector("dialog button:not(.decisive)")).click();
        awaitPage(() -> assertThat(page().asks()).isFalse());
        assertThat(first().info().fingerprint()).isEqualTo(before);

        browser().find(page().button("rotate/identity")).click();
        browser().find(By.cssSelector("dialog button.decisive")).click();

        awaitPage(() -> assertThat(page().panel("keys")).contains("Rotate identity: done."));
        String after = first().info().fingerprint();
        assertThat(after).isNotEqualTo(before);
        awaitPage(() -> {
            assertThat(page().fact("keys", "Fingerprint")).isEqualTo(after);
            assertThat(page().panel("events")).contains("This node has a new key pair, fingerprint " + after);
        });
    }

    @Test
    void refusalOfTheNodeIsReportedInItsOwnWords() {
        browser().find(page().button("rotate/rollback-certificate")).click();
        browser().find(By.cssSelector("dialog button.decisive")).click();

        awaitPage(() -> assertThat(page().panel("keys"))
                .contains("Roll back certificate: not done. There is nothing to roll back to"));
        awaitComplaint("/p2p/rotate/rollback-certificate", "409");
    }

    @Test
    void keyboardReachesEverythingThatAMouseDoes() {
        browser().press(Keys.TAB);
        assertThat(page().focused()).isEqualTo("Skip to the panels");
        page().tabTo("input[name=mode]");
        browser().press(Keys.ARROW_RIGHT);
        awaitPage(() -> assertThat(page().clusterEdges()).isNotEmpty());
        browser().press(Keys.ARROW_LEFT);
        awaitPage(() -> assertThat(page().clusterEdges()).isEmpty());

        page().tabTo("summary");
        browser().press(Keys.ENTER);
        assertThat(page().panel("overlay")).contains("Active view, oldest first");

        String before = first().info().fingerprint();
        page().tabTo("[data-operation='rotate/identity']");
        browser().press(Keys.ENTER);
        assertThat(page().focused()).isEqualTo("Cancel");
        browser().press(Keys.TAB);
        assertThat(page().focused()).isEqualTo("Rotate identity");
        browser().press(Keys.ESCAPE);
        awaitPage(() -> assertThat(page().asks()).isFalse());
        assertThat(page().focused()).as("where it was before the question").isEqualTo("Rotate identity…");
        assertThat(first().info().fingerprint()).isEqualTo(before);
    }

    @Test
    void everybodyCanUseIt() {
        page().openTables();
        page().assertAccessible();
        browser().find(page().button("rotate/identity")).click();
        page().assertAccessible();
    }

    @Test
    void phoneShowsItWithoutScrollingAside() {
        page().openTables();
        page().assertFitsPhone();
    }

    private NodeApplication first() {
        return applications.get(0);
    }

    /** Work that is only divided. */
    private static class Idle implements ShardListener {

        @Override
        public void acquired(int partition, Fence fence) {}

        @Override
        public void releasing(int partition) {}

        @Override
        public void lost(int partition) {}
    }
}
