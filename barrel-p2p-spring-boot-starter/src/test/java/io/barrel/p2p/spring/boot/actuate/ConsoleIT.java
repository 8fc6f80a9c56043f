package io.barrel.p2p.spring.boot.actuate;

import static io.barrel.testsupport.browser.Page.awaitPage;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.engine.NodeState;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.schedule.JobOptions;
import io.barrel.p2p.schedule.JobStatus;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.shard.ShardGroup;
import io.barrel.p2p.shard.ShardListener;
import io.barrel.p2p.shard.ShardOptions;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.stream.PeerStream;
import io.barrel.p2p.stream.StreamHandler;
import io.barrel.p2p.wire.NodeId;
import io.barrel.testsupport.browser.Browser;
import io.barrel.testsupport.node.PatientNodes;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.annotation.Bean;
import tools.jackson.databind.JsonNode;

/** The page of a node among three, in a browser. */
class ConsoleIT extends InBrowserTest {

    private static final String MARKUP = "<img src=x onerror=\"window.struck=1\"><script>window.struck=1</script>";
    private static final String LEADERS = "Elections by name";
    private static final String JOBS = "Jobs by name";
    private static final String LAST_RUNS = "Last runs, latest first";
    private static final String MEMBERS = "Members of the cluster, newest change first";
    private static final String GROUPS = "Groups by name";
    private static final String REMINDERS = "Reminders, failed ones first";
    private static final String ENTRIES = "Entries by key";
    private static final String UNPAID = "orders/unpaid";
    private static final String LONG_FAILURE = "The bank refused the batch. ".repeat(12) + "Call it.";
    private static final String MOMENT = "\\d+ \\w+( \\d{4})?, \\d\\d:\\d\\d:\\d\\d";
    private static final String TIME = "\\d+(\\.\\d+)? ms";

    private final List<NodeApplication> applications = new ArrayList<>();
    private final List<String> fired = new CopyOnWriteArrayList<>();
    private @Nullable Path directory;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        this.directory = directory;
        BarrelP2p node = application("one", WebApplicationType.SERVLET, "management.endpoint.p2p.access=unrestricted")
                .node();
        List.of("exports", "rollup").forEach(node.leaders()::campaign);
        awaitPage(() -> assertThat(node.leaders().isLeader("exports")).isTrue());
        NodeApplication second = application(
                "two",
                WebApplicationType.NONE,
                "barrel.p2p.metadata.note=" + MARKUP,
                "barrel.p2p.metadata.console=http://:8081/actuator/p2p");
        NodeApplication third = application("three", WebApplicationType.NONE);
        second.node().services().register("prices", Map.of("currency", "EUR"), MessageHandler.consuming(message -> {}));
        second.node().services().register(MARKUP, Map.of("<b>", MARKUP), MessageHandler.consuming(message -> {}));
        List.of("exports", MARKUP).forEach(second.node().leaders()::campaign);
        divide(node, "mailboxes", 32);
        divide(second.node(), "mailboxes", 32);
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
        second.node().schedules().schedule("settlement", Recurrence.every(Duration.ofDays(1)), noRetry, run -> {
            throw new IllegalStateException(LONG_FAILURE);
        });
        awaitPage(
                () -> assertThat(second.node().schedules().runNow("settlement")).succeedsWithin(Duration.ofMinutes(1)));
        remind(second.node().reminders());
        awaitPage(() -> assertThat(third.node().shards().groups()).hasSize(2));
        divide(third.node(), "mailboxes", 9);
        strangerKnocks();
    }

    /** Two reminders that fail, one of them only once, 25 that wait, and one that nobody handles. */
    private void remind(Reminders reminders) {
        reminders.handle(UNPAID, occurrence -> {
            boolean again = fired.contains(occurrence.job());
            fired.add(occurrence.job());
            if (occurrence.job().equals(MARKUP) || (occurrence.job().equals("retried") && !again)) {
                throw new IllegalStateException(MARKUP);
            }
        });
        List.of(MARKUP, "retried")
                .forEach(name -> reminders.schedule(
                        UNPAID, name, Reminder.in(Duration.ZERO).attempts(1)));
        Instant first = Instant.parse("2099-03-01T12:00:00Z");
        IntStream.range(10, 35)
                .forEach(order -> reminders.schedule(UNPAID, "order-" + order, Reminder.at(first.plusSeconds(order))));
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
        BarrelP2p stranger = BarrelP2p.create(PatientNodes.builder()
                .nodeName(NodeId.of("orders@stranger"))
                .dataDir(Objects.requireNonNull(directory).resolve("stranger"))
                .contactNodes(List.of(first().contact()))
                .auth(PatientNodes.auth().cookie(Cookie.of("another")).build())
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
    void problemsAreThoseOfTheEndpointAndColourTheHeader() {
        awaitPage(() -> {
            JsonNode section = first().json("/p2p/problems");
            List<String> reported = Stream.of("problems", "advice")
                    .flatMap(list -> section.path(list).valueStream())
                    .map(problem -> problem.path("code").asString() + " "
                            + problem.path("name").asString("this node"))
                    .toList();
            assertThat(page().problems())
                    .contains("job_failing settlement", "reminders_failed " + UNPAID)
                    .isEqualTo(reported);
            assertThat(browser().text("#health"))
                    .isEqualTo(section.path("problems").size() + " problems");
        });
        assertThat(page().tone()).isEqualTo("bad");

        assertThat(page().panel("problems"))
                .contains("The bank refused the batch.")
                .doesNotContain("Call it.");
        page().click(By.xpath("//li[a/span='settlement']//summary"));
        assertThat(page().panel("problems")).contains(LONG_FAILURE);
        page().openTables();
        page().assertAccessible();
        page().assertFitsPhone();
    }

    @Test
    @Tag("extended")
    void problemLeadsToItsRowWhoseAddressCanBeOpenedAgain() {
        page().follow("job_failing", "settlement");
        awaitPage(() -> assertThat(page().openRows()).containsExactly("settlement"));
        assertThat(browser().text("tr.details .action")).isNotBlank();

        browser().run("history.back()");
        page().follow("reminders_failed", UNPAID);
        awaitPage(() -> assertThat(page().openRows()).containsExactly(UNPAID));
        String address = String.valueOf(browser().run("return location.href"));
        page().leave();
        browser().open(URI.create(address));

        awaitPage(() -> assertThat(page().rows("reminders", REMINDERS))
                .allMatch(row -> row.contains(" | failed | "))
                .anyMatch(row -> row.startsWith(MARKUP + " | failed | – | – | 1 | IllegalStateException: " + MARKUP)));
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
        assertThat(page().panel("overlay")).contains("orders@one has 2 neighbours of at most 5");
        awaitPage(() -> {
            assertThat(page().fact("this-node", "State")).isEqualTo("joined");
            assertThat(page().fact("this-node", "Members")).startsWith("3 alive");
        });
    }

    @Test
    @Tag("extended")
    void drawingFollowsANodeThatComesAndLeaves() {
        NodeApplication fourth = application("four", WebApplicationType.NONE);
        awaitPage(() -> assertThat(page().nodes()).contains("orders@four").hasSize(4));

        applications.remove(fourth);
        fourth.close();

        awaitPage(() -> {
            assertThat(page().nodes()).containsExactlyInAnyOrder("orders@one", "orders@two", "orders@three");
            assertThat(page().panel("events")).contains("orders@four left the cluster: left");
        });
        page().show("members");
        assertThat(page().rows("members", MEMBERS)).anyMatch(row -> row.startsWith("orders@four | left | "));
    }

    @Test
    void survivorIsTheOnlyLiveMemberAndItsPeerIsDrawnAsDead() {
        try (NodeApplication survivor = NodeApplication.start(
                WebApplicationType.SERVLET,
                List.of(Survivor.class),
                Objects.requireNonNull(directory).resolve("survivor"))) {
            page().open(survivor.uri("/actuator/p2p"));

            assertThat(page().fact("this-node", "State")).isEqualTo("only live member");
            assertThat(page().panel("overlay")).contains("1 passive peer is dead.");
            assertThat(browser().run("return document.querySelector('.drawing .dead').dataset.node"))
                    .isEqualTo(MockNode.PASSIVE.value());
            for (int width : List.of(Browser.PHONE, Browser.DESKTOP)) {
                browser().size(width, 900, 1);
                // The outline of a line through the name would cover its letters.
                awaitPage(() -> assertThat(browser().strings("""
                        return [...document.querySelectorAll(".drawing .dead .name")]
                            .map(name => getComputedStyle(name))
                            .map(style => `${style.visibility} ${style.textDecorationLine}`);
                        """)).containsExactly("visible none"));
            }
            page().leave();
        }
    }

    static class Survivor {

        @Bean
        BarrelP2p node() {
            return MockNode.in(NodeState.JOINING).node;
        }
    }

    @Test
    @Tag("extended")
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
        page().show("members");
        awaitPage(() ->
                assertThat(page().names("services", "Instances by service")).contains("parcels"));
    }

    private long newestEvent() {
        return Long.parseLong(
                String.valueOf(browser().run("return document.querySelector('.events li')?.dataset.sequence ?? '0'")));
    }

    @Test
    void textFromOtherNodesIsEscaped() {
        awaitPage(() -> assertThat(page().panel("events")).contains("orders@two offers the service " + MARKUP));
        assertNoMarkup();
        page().show("members");
        awaitPage(() -> {
            assertThat(page().rows("members", MEMBERS)).anyMatch(row -> row.contains("note " + MARKUP));
            assertThat(page().rows("services", "Instances by service"))
                    .anyMatch(row -> row.startsWith(MARKUP + " | orders@two | ") && row.endsWith("<b> " + MARKUP))
                    .anyMatch(row -> row.startsWith("prices | orders@two | ") && row.endsWith("currency EUR"));
        });
        assertNoMarkup();
        page().show("leaders");
        awaitPage(
                () -> assertThat(page().rows("leaders", LEADERS)).contains(MARKUP + " | orders@two | orders@two | –"));
        assertNoMarkup();
        page().show("data");
        page().openRow("maps", MARKUP);
        page().ask("Remove " + MARKUP);
        assertThat(browser().text("dialog")).startsWith("Remove " + MARKUP + "?");
        assertNoMarkup();
    }

    private void assertNoMarkup() {
        assertThat(
                        browser()
                                .strings(
                                        "return [...document.querySelectorAll(':is(main, dialog) :is(img, script, b)')].map(e => e.outerHTML)"))
                .isEmpty();
        assertThat(browser().run("return typeof window.struck")).isEqualTo("undefined");
    }

    @Test
    void memberIsShownWithItsPinnedKeyAndTheHostOfItsConsole() {
        page().show("members");
        page().openRow("members", "orders@two");

        assertThat(page().fact("members", "Console")).matches("http://(localhost|127\\.0\\.0\\.1):8081/actuator/p2p");
        assertThat(page().panel("members")).doesNotContain("http://:");
        awaitPage(() -> assertThat(page().fact("members", "Pinned key"))
                .isEqualTo(applications.get(1).info().fingerprint()));
    }

    @Test
    void leaderResignsAfterConfirmation() {
        page().show("leaders");
        awaitPage(() -> assertThat(page().rows("leaders", LEADERS))
                .contains(
                        "exports | orders@one | orders@one, orders@two | Resign…",
                        "rollup | orders@one | orders@one | Resign…"));

        page().tabTo("[aria-label='Resign from exports…']");
        browser().press(Keys.ENTER);
        assertThat(browser().text("dialog"))
                .startsWith("Resign from exports?")
                .contains("Another candidate takes over");
        browser().press(Keys.TAB);
        browser().press(Keys.ENTER);

        awaitPage(() -> {
            assertThat(page().result()).contains("Resign from exports: done.");
            assertThat(page().rows("leaders", LEADERS)).anyMatch(row -> row.startsWith("exports | orders@two | "));
        });
        assertThat(page().hasFocus("#leaders"))
                .as("the focus is where the button was")
                .isTrue();
        assertThat(first().node().leaders().isLeader("exports")).isFalse();
    }

    @Test
    void shardsAreThoseOfEachNodeAndAPartitionIsFoundByItsNumber() {
        page().show("leaders");
        awaitPage(() -> assertThat(page().rows("shards", GROUPS))
                .contains(MARKUP + " | 1 | 0 | 0 | orders@two 1")
                .anyMatch(row -> row.matches(
                        "mailboxes \\| 32 \\| 0 \\| 0 \\| orders@one \\d+orders@two \\d+orders@three conflicting")));
        page().openRow("shards", "mailboxes");
        assertThat(page().panel("shards")).contains("A conflicting node gets no partitions");

        page().search("Partition or node", "17");

        String owner = first().json("/p2p/shards?name=mailboxes")
                .at("/assignments/17/owner")
                .asString();
        awaitPage(() ->
                assertThat(page().rows("shards", "Owner of each partition")).containsExactly("17 | " + owner + " | –"));
    }

    @Test
    @Tag("extended")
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
            page().follow("partitions_without_owner", "broken");
            awaitPage(() -> {
                assertThat(page().rows("shards", GROUPS))
                        .contains("broken | 2 | 0 | 2 | orders@one 0this node 2 failed");
                assertThat(page().panel("shards")).contains("Nobody serves a failed partition");
            });
            // Its details would ask for a group that is gone.
            page().leave();
        }
    }

    @Test
    @Tag("extended")
    void keysOfAMapAreListedWithoutTheirValuesAndEdited() {
        ReplicatedMap<String, String> flags = second().maps().map("shop/flags", MapFormat.TEXT, MapFormat.TEXT);
        flags.put("beta", "secret");
        flags.put("sale", "secret");
        page().show("data");
        page().openRow("maps", "shop/flags");
        awaitPage(() -> assertThat(page().rows("maps", "Maps by name"))
                .containsExactlyInAnyOrder(MARKUP + " | 1 | –", "shop/flags | 2 | –"));
        awaitPage(() -> assertThat(page().rows("maps", ENTRIES))
                .containsExactly("beta | ****** | Edit…Remove…", "sale | ****** | Edit…Remove…"));

        page().operate("Edit beta", "on");
        page().operate("Remove sale");
        page().operate("Put a key into shop/flags", "a/b", "new");

        awaitPage(() -> {
            assertThat(flags.get("beta")).hasValue("on");
            assertThat(flags.get("sale")).isEmpty();
            assertThat(flags.get("a/b")).hasValue("new");
            assertThat(page().names("maps", ENTRIES)).containsExactly("a/b", "beta");
        });
    }

    @Test
    void exportIsDownloadedWithItsMarks(@TempDir Path downloads) throws IOException {
        browser().downloadTo(downloads);
        page().show("data");

        page().operate("Download an export");

        awaitPage(() -> assertThat(downloads)
                .isDirectoryContaining("glob:**.jsonl")
                .isDirectoryNotContaining("glob:**.crdownload"));
        try (Stream<Path> saved = Files.list(downloads)) {
            List<String> lines = Files.readAllLines(saved.findFirst().orElseThrow());
            assertThat(lines).startsWith("{\"barrel-p2p-export\":\"begin\",\"format\":1}");
            assertThat(lines.get(lines.size() - 1))
                    .startsWith("{\"total\":" + (lines.size() - 2) + ",")
                    .endsWith(",\"barrel-p2p-export\":\"end\"}");
        }
    }

    @Test
    void backupIsWrittenAndListed() throws IOException {
        page().show("data");

        page().operate("Create a backup");

        String files = "Files beside the store, newest first";
        awaitPage(() -> assertThat(page().rows("backups", files))
                .singleElement()
                .asString()
                .contains("B | "));
        String name = page().names("backups", files).get(0);
        try (Stream<Path> written = Files.walk(Objects.requireNonNull(directory).resolve("one"))) {
            assertThat(written.filter(file -> file.endsWith(name)))
                    .singleElement()
                    .satisfies(file -> assertThat(file).isNotEmptyFile());
        }
    }

    @Test
    @Tag("extended")
    void jobsAreShownWithTheirRunsAndTheirLastFailure() {
        page().show("jobs");
        awaitPage(() -> assertThat(page().rows("jobs", JOBS))
                .anyMatch(row ->
                        row.matches("invoices \\| scheduled \\| every 24h \\| .+, 00:00:00 \\| – \\| – \\| – \\| .+"))
                .anyMatch(row -> row.matches(
                        Pattern.quote(MARKUP) + " \\| scheduled \\| every 2s \\| " + MOMENT + " \\| " + MOMENT
                                + " \\| orders@two \\| IllegalStateException: " + Pattern.quote(MARKUP) + " \\| .+")));

        page().openRow("jobs", MARKUP);
        assertThat(page().fact("jobs", "Last failure")).matches(MOMENT + " on orders@two, given up after 1 attempt");
        awaitPage(() -> assertThat(page().rows("jobs", LAST_RUNS))
                .hasSizeBetween(2, 20)
                .allMatch(row -> row.matches(
                        MOMENT + " \\| " + MOMENT + " \\| \\d+ ms \\| orders@two \\| 1 \\| (done|given up) \\| .+")));
        assertNoMarkup();
        page().openRow("jobs", "invoices");
        awaitPage(() -> assertThat(page().rows("jobs", LAST_RUNS)).containsExactly("None has ended yet."));
    }

    @Test
    void jobIsPausedAndResumed() {
        page().show("jobs");

        page().operate("Pause invoices");
        awaitPage(() -> assertThat(pausedJobs()).containsExactly("invoices"));

        page().operate("Resume invoices");
        awaitPage(() -> assertThat(pausedJobs()).isEmpty());
    }

    private List<String> pausedJobs() {
        return second().schedules().jobs().stream()
                .filter(job -> job.pausedSince().isPresent())
                .map(JobStatus::name)
                .toList();
    }

    @Test
    @Tag("extended")
    void jobIsRunAndInterrupted() {
        List<String> happened = new CopyOnWriteArrayList<>();
        second().schedules()
                .schedule(
                        "reports/daily",
                        Recurrence.every(Duration.ofDays(1)),
                        JobOptions.builder().attempts(1).build(),
                        run -> {
                            happened.add("started");
                            try {
                                new CountDownLatch(1).await();
                            } catch (InterruptedException e) {
                                happened.add("interrupted");
                            }
                        });
        page().show("jobs");

        page().operate("Run reports/daily now");
        awaitPage(() -> assertThat(happened).containsExactly("started"));

        page().operate("Interrupt reports/daily");
        awaitPage(() -> assertThat(happened).containsExactly("started", "interrupted"));
    }

    @Test
    @Tag("extended")
    void reminderIsFoundOnALaterPageOrByItsNameAndFiredOrCancelled() {
        page().show("jobs");
        page().openRow("reminders", UNPAID);
        awaitPage(() ->
                assertThat(page().names("reminders", REMINDERS)).hasSize(20).doesNotContain("order-33", "order-34"));

        page().click(By.cssSelector("tr.details [aria-label='Next page']"));
        page().operate("Cancel order-34");
        awaitPage(
                () -> assertThat(second().reminders().find(UNPAID, "order-34")).isEmpty());

        page().search("Search reminders", "er-33");
        awaitPage(() -> assertThat(page().rows("reminders", REMINDERS))
                .containsExactly("order-33 | waiting | 1 Mar 2099, 12:00:33 | – | 0 | – | Fire…Cancel…"));
        page().operate("Fire order-33 now");
        awaitPage(() -> assertThat(fired).containsOnlyOnce("order-33").doesNotContain("order-34"));
    }

    @Test
    void failedReminderIsFiredAgain() {
        page().follow("reminders_failed", UNPAID);

        page().operate("Fire retried now");

        awaitPage(() -> assertThat(fired).filteredOn("retried"::equals).hasSize(2));
    }

    @Test
    void gossipConnectionsAndAuthenticationAreThoseOfTheNode() {
        page().show("members");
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
        page().show("security");
        awaitPage(() -> {
            assertThat(page().rows("authentication", "Failures by reason"))
                    .hasSize(1)
                    .allMatch(row -> row.matches("cookie_mismatch \\|  \\| [1-9]\\d*"));
            assertThat(page().rows("authentication", "Handshakes since the start"))
                    .anyMatch(row -> row.matches("peers \\| ([2-9]|[1-9]\\d+) \\| [1-9]\\d*"));
        });
    }

    @Test
    @Tag("extended")
    void openStreamsAndTheirProgressAreShown() {
        NodeApplication second = applications.get(1);
        second.node().streams().accept(MARKUP, StreamHandler.asynchronous(stream -> {}));
        PeerStream stream = first().node()
                .streams()
                .open(second.name(), MARKUP)
                .toCompletableFuture()
                .join();
        stream.write(ByteBuffer.allocate(10_000)).toCompletableFuture().join();
        page().show("members");

        awaitPage(() -> assertThat(page().rows("streams", "Open streams, newest first"))
                .singleElement()
                .asString()
                .matches(Pattern.quote(MARKUP)
                        + " \\| orders@two \\| this node \\| \\d+ s \\| 10\\.0 kB \\| 0 B \\| 0 B"));

        stream.reset(0);
        awaitPage(() -> assertThat(page().panel("streams")).contains("No open streams."));
    }

    @Test
    void identityIsRotatedAfterConfirmation() {
        String before = first().info().fingerprint();

        page().show("security");
        page().ask("Rotate identity");
        assertThat(browser().text("dialog")).startsWith("Rotate identity?").contains("new Ed25519 identity");
        browser().find(By.cssSelector("dialog button:not(.decisive)")).click();
        awaitPage(() -> assertThat(page().asks()).isFalse());
        assertThat(first().info().fingerprint()).isEqualTo(before);

        page().operate("Rotate identity");

        String after = first().info().fingerprint();
        assertThat(after).isNotEqualTo(before);
        awaitPage(() -> assertThat(page().fact("keys", "Fingerprint")).isEqualTo(after));
        page().show("overview");
        awaitPage(() ->
                assertThat(page().panel("events")).contains("This node has a new key pair, fingerprint " + after));
    }

    @Test
    void refusalOfTheNodeIsReportedVerbatim() {
        page().show("security");
        page().ask("Roll back certificate");
        page().confirm();

        awaitPage(() -> assertThat(browser().text("dialog"))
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

        page().tabTo("#overlay summary");
        browser().press(Keys.ENTER);
        assertThat(page().panel("overlay")).contains("Active view, oldest first");

        String before = first().info().fingerprint();
        page().tabTo("nav a[href='#/security']");
        browser().press(Keys.ENTER);
        awaitPage(() -> assertThat(page().panel("keys")).contains("Rotate identity…"));
        page().tabTo("[aria-label='Rotate identity…']");
        browser().press(Keys.ENTER);
        assertThat(page().focused()).isEqualTo("Close");
        browser().press(Keys.TAB);
        assertThat(page().focused()).isEqualTo("Rotate identity");
        browser().press(Keys.ESCAPE);
        awaitPage(() -> assertThat(page().asks()).isFalse());
        assertThat(page().focused()).as("where it was before the question").isEqualTo("Rotate identity…");
        assertThat(first().info().fingerprint()).isEqualTo(before);
    }

    @Test
    @Tag("pre-release")
    void eachViewIsAccessibleOnAPhoneToo() {
        page().openTables();
        for (String view : ConsolePage.VIEWS) {
            page().show(view);
            page().assertAccessible();
            page().assertFitsPhone();
        }
        page().show("jobs");
        page().openRow("reminders", UNPAID);
        awaitPage(() -> assertThat(page().rows("reminders", REMINDERS)).hasSize(20));
        page().assertAccessible();
        page().assertFitsPhone();
        page().ask("Pause invoices");
        page().assertAccessible();
    }

    private BarrelP2p second() {
        return applications.get(1).node();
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
