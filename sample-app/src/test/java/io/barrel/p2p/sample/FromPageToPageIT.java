package io.barrel.p2p.sample;

import static io.barrel.testsupport.browser.Page.awaitPage;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.testsupport.browser.BrowserTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** A feature flag, reminders and pictures from the page of one node, as the page of another one shows them. */
@Tag("pre-release")
class FromPageToPageIT extends BrowserTest {

    private static final String CAPTION = "as it looks here";

    /** Null if there is no browser. */
    private @Nullable Nodes nodes;

    private NodeProcess one;
    private NodeProcess other;

    @BeforeAll
    void start(@TempDir Path directory) {
        Nodes started = new Nodes(directory, "FromPageToPageIT");
        nodes = started;
        one = started.startOnAnyPort(Nodes.PATIENT, "--management.endpoint.p2p.access=unrestricted");
        other = started.startOnAnyPort(Nodes.PATIENT);
        Nodes.awaitMesh(List.of(one, other));
    }

    @AfterAll
    void stop() {
        if (nodes != null) {
            nodes.close();
        }
    }

    @Test
    void saleIsOnAllNodesUntilItIsSwitchedOffOnAny() {
        BoardPage page = open(one);
        page.tabTo("#sale");
        browser().press(Keys.SPACE);
        awaitPage(() -> assertThat(page.sale()).isEqualTo("Sale: 20 % off"));
        page.assertAccessible();

        page.open(other);
        awaitPage(() -> assertThat(page.sale()).isEqualTo("Sale: 20 % off"));
        assertThat(browser().find(By.id("sale")).isSelected()).isTrue();
        Set<String> cheap = new TreeSet<>();
        awaitPage(() -> {
            page.ask();
            String answer = page.answer();
            assertThat(answer).matches("[78]\\.\\d\\d from sample-.*");
            cheap.add(answer.substring(answer.indexOf("sample-")));
            assertThat(cheap)
                    .containsExactlyInAnyOrder(one.node().id(), other.node().id());
        });
        browser().find(By.id("sale")).click();
        awaitPage(() -> assertThat(page.sale()).isEmpty());

        page.open(one);
        awaitPage(() -> {
            assertThat(page.sale()).isEmpty();
            assertThat(browser().find(By.id("sale")).isSelected()).isFalse();
        });
    }

    @Test
    void reminderIsPostedOnAllBoardsUnlessItIsCancelledOnAny() {
        BoardPage page = open(one);
        page.remind("tea <b>", "in 10 seconds");
        awaitPage(() -> assertThat(page.aboutReminder()).isEqualTo("The reminder is set."));
        page.remind("never", "in an hour");
        awaitPage(() -> assertThat(page.waiting()).endsWith("never"));

        page.open(other);
        awaitPage(() -> assertThat(page.waiting()).endsWith("never"));
        page.tabTo("#waiting li:last-child button");
        browser().press(Keys.ENTER);
        awaitPage(() -> {
            assertThat(page.waiting()).doesNotContain("never");
            assertThat(page.aboutReminder()).isEqualTo("The reminder is cancelled.");
            assertThat(page.hasFocus("#reminders-title")).isTrue();
        });

        for (NodeProcess node : List.of(other, one)) {
            page.open(node);
            awaitPage(() -> {
                assertThat(page.posts())
                        .filteredOn(post -> !post.endsWith(CAPTION))
                        .singleElement()
                        .asString()
                        .matches("sample-.*: Reminder: tea <b>");
                assertThat(page.waiting()).isEmpty();
            });
        }
    }

    @Test
    void doubleClickCancelsOneReminder() {
        BoardPage page = open(one);
        for (String text : List.of("first", "second")) {
            page.remind(text, "in an hour");
            awaitPage(() -> assertThat(page.waiting()).endsWith(text));
        }

        // Twice before the node has answered, and once more on the reminder that has moved up.
        assertThat(cancellations(1, 2, 0)).isOne();
        awaitPage(() -> {
            assertThat(page.waiting()).containsExactly("second");
            assertThat(page.aboutReminder()).isEqualTo("The reminder is cancelled.");
        });
        assertThat(cancellations(2)).isZero();

        assertThat(cancellations(1)).isOne();
        awaitPage(() -> assertThat(page.waiting()).isEmpty());
    }

    /** Clicks on the first Cancel with those click counts, where 0 is the keyboard's. Returns the requests sent. */
    private int cancellations(Integer... counts) {
        return Integer.parseInt(String.valueOf(browser().run("""
                const original = fetch;
                let requests = 0;
                window.fetch = (...all) => (requests++, original(...all));
                const button = document.querySelector("#waiting button");
                arguments[0].forEach(detail => button.dispatchEvent(new MouseEvent("click", {detail})));
                window.fetch = original;
                return requests;
                """, List.of(counts))));
    }

    @Test
    void outcomeOfAChangeThatTimesOutIsUnknown() {
        BoardPage page = open(one);
        browser().run("""
                const original = fetch;
                window.fetch = (path, options) => (options.method
                    ? Promise.reject(new DOMException("signal timed out", "TimeoutError"))
                    : original(path, options));
                """);

        page.post("hello");
        page.remind("tea", "in an hour");
        browser().find(By.id("sale")).click();

        awaitPage(() -> assertThat(
                        List.of(page.problem(), page.aboutReminder(), browser().text("#sale-status")))
                .allMatch(said -> said.startsWith("The outcome is unknown: the node does not answer.")));
    }

    @Test
    void pausedJobIsShownAsPaused() {
        BoardPage page = open(other);

        assertThat(one.post("/actuator/p2p/schedules/report?change=pause").statusCode())
                .isEqualTo(200);
        awaitPage(() -> assertThat(page.fact("once", "Job")).startsWith("paused"));

        assertThat(one.post("/actuator/p2p/schedules/report?change=resume").statusCode())
                .isEqualTo(200);
        awaitPage(() -> assertThat(page.fact("once", "Job")).contains("process"));
    }

    @Test
    void invalidReminderIsRefusedWithAReasonWhereItWasWritten() {
        BoardPage page = open(one);
        page.remind(" ", "at a time");
        assertThat(page.aboutReminder()).isEqualTo("Write something first.");
        assertThat(page.hasFocus("#about[aria-invalid=true]")).isTrue();

        page.remind("x".repeat(ReminderBoard.LONGEST + 1), "at a time");
        assertThat(page.aboutReminder()).isEqualTo("Choose a date and a time that has not passed.");
        assertThat(page.hasFocus("#at[aria-invalid=true]")).isTrue();
        page.assertAccessible();
        page.assertFitsPhone();

        browser().run("document.activeElement.value = '2098-01-02T03:04'");
        browser().press(Keys.ENTER);
        awaitPage(() -> assertThat(page.aboutReminder())
                .isEqualTo("Not set: a reminder has 1 to 200 characters and is not blank."));
        assertThat(page.hasFocus("#about[aria-invalid=true]")).isTrue();
        awaitComplaint("/api/reminders", "400");

        browser().press(Keys.BACK_SPACE);
        browser().press(Keys.ENTER);
        awaitPage(() -> assertThat(browser().text("#waiting time")).isEqualTo("02/01/2098, 03:04:00"));
        page.assertFitsPhone();
        browser().find(By.cssSelector("#waiting button")).click();
        awaitPage(() -> assertThat(page.waiting()).isEmpty());
    }

    @Test
    void pictureThatWasUploadedToOneNodeIsOnThePageOfAnother(@TempDir Path files) throws IOException {
        BoardPage page = open(one);
        page.choose(Files.write(files.resolve("board.png"), browser().photograph(640, 480)));
        page.post(CAPTION);
        awaitPage(() -> assertThat(page.picture()).isEqualTo("640 x 480"));

        page.open(other);
        awaitPage(() -> assertThat(page.picture()).isEqualTo("640 x 480"));
        page.assertAccessible();
        page.assertFitsPhone();
    }

    @Test
    void invalidPictureIsRefusedWithAReasonAndTheTextIsKept(@TempDir Path files) throws IOException {
        BoardPage page = open(one);
        page.choose(Files.write(files.resolve("long.png"), new byte[Pictures.LONGEST + 1]));
        page.post("look");
        awaitPage(() -> assertThat(page.problem()).isEqualTo("Not posted: a picture has at most 5 MB."));

        page.choose(Files.writeString(files.resolve("text.png"), "no picture"));
        page.field().sendKeys(Keys.ENTER);
        awaitPage(
                () -> assertThat(page.problem()).isEqualTo("Not posted: a picture is a PNG, JPEG, GIF or WebP file."));
        assertThat(browser().has(By.cssSelector("#picture[aria-invalid=true]"))).isTrue();
        assertThat(page.written()).isEqualTo("look");
        awaitComplaint("/api/pictures", "400");
    }

    private BoardPage open(NodeProcess node) {
        BoardPage page = new BoardPage(browser());
        page.open(node);
        return page;
    }
}
