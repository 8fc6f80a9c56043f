package io.barrel.p2p.spring.boot.actuate;

import static io.barrel.testsupport.browser.Page.awaitPage;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.lock.DistributedLock;
import io.barrel.p2p.schedule.HandlerOptions;
import io.barrel.p2p.schedule.JobOptions;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.schedule.RetryBackoff;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.spring.boot.lock.P2pLocks;
import io.github.bucket4j.distributed.proxy.ProxyManager;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;

/** What the console says about failed work and about maps, for a node alone, in a browser. */
class ConsoleDetailsIT extends InBrowserTest {

    private static final String REMINDERS = "Reminders, failed ones first";
    private static final String ERROR =
            "503 Service Unavailable on POST https://hooks.customer.example/v1/invoices/created/0123456789abcdef: closed for maintenance";

    private @Nullable NodeApplication application;

    @BeforeAll
    void start(@TempDir Path data) {
        application = NodeApplication.start(
                data, "management.endpoint.p2p.access=unrestricted", "barrel.p2p.map.properties=shop");
    }

    @AfterAll
    void stop() {
        page().leave();
        application().close();
    }

    @BeforeEach
    void open() {
        page().open(application().uri("/actuator/p2p"));
    }

    @Test
    void emptyMapTakesAFirstKeyAndShowsThatItIsRefusedAsAProperty() {
        page().show("data");
        page().openRow("maps", "properties");

        page().operate("Put a key into properties", "shop.motto", "${password}");

        awaitPage(() -> assertThat(browser().text("#maps .note"))
                .startsWith("shop.motto: Its value in the map properties is not applied"));
        page().assertAccessible();
        page().show("overview");
        page().follow("configuration_ignored", "shop.motto");
        awaitPage(() -> assertThat(page().openRows()).containsExactly("properties"));

        page().operate("Remove shop.motto");
        awaitPage(() -> {
            assertThat(page().rows("maps", "Entries by key")).containsExactly("None.");
            assertThat(browser().text("#maps .note")).isEmpty();
        });
    }

    @Test
    void locksAndRateLimitsAppearOnceTheyAreUsed() {
        page().show("leaders");
        try (DistributedLock lock =
                application().context.getBean(P2pLocks.class).acquire("invoice:7", Duration.ZERO)) {
            application().context.getBean(ProxyManager.class);

            awaitPage(() -> {
                assertThat(page().rows("key-locks", "Locks that this node holds or awaits, oldest first"))
                        .singleElement()
                        .asString()
                        .startsWith("invoice:7 | held | ")
                        .endsWith(Long.toString(lock.fence().term()));
                assertThat(browser().text("#rate-limits"))
                        .contains(application().name() + ": 64");
            });
            page().assertAccessible();
        }
    }

    @Test
    void retryingRemindersAreListedAndFailedOnesAreFiredOrCancelledTogether() {
        Reminders reminders = application().node().reminders();
        Set<String> tried = ConcurrentHashMap.newKeySet();
        Set<String> sent = ConcurrentHashMap.newKeySet();
        RetryBackoff slowly =
                RetryBackoff.builder().delay(RetryBackoff.DEFAULT_MAX_DELAY).build();
        reminders.handle("hooks", HandlerOptions.builder().backoff(slowly).build(), occurrence -> {
            if (tried.add(occurrence.job())) {
                throw new IllegalStateException(ERROR);
            }
            sent.add(occurrence.job());
        });
        for (int i = 0; i < 25; i++) {
            reminders.schedule(
                    "hooks",
                    (i < 2 ? "acme:" : "gone:") + i,
                    Reminder.in(Duration.ZERO).attempts(1));
        }
        reminders.schedule("hooks", "slow", Reminder.in(Duration.ZERO));
        awaitPage(() -> assertThat(reminders.status("hooks").failed()).isEqualTo(25));
        page().show("jobs");
        page().openRow("reminders", "hooks");

        page().search("Search reminders", "acme:");
        page().operate("Fire the failed matches of hooks");
        awaitPage(() -> assertThat(sent).containsExactlyInAnyOrder("acme:0", "acme:1"));

        browser().run("location.hash = '#/jobs?topic=hooks'");
        page().click(By.xpath("//option[.='retrying']"));
        awaitPage(() -> assertThat(page().rows("reminders", REMINDERS))
                .singleElement()
                .asString()
                .startsWith("slow | retrying | "));

        page().ask("Cancel all failed of hooks");
        page().confirm();
        awaitPage(() -> assertThat(page().result()).contains("done. 23 reminders were cancelled."));
        assertThat(reminders.find("hooks", "slow")).isPresent();
    }

    @Test
    void noTableCutsOffAnError() {
        BarrelP2p node = application().node();
        JobOptions once = JobOptions.builder().attempts(1).build();
        node.schedules().schedule("export", Recurrence.every(Duration.ofDays(1)), once, run -> {
            throw new IllegalStateException(ERROR);
        });
        node.reminders().handle("letters", run -> {
            throw new IllegalStateException(ERROR);
        });
        node.reminders()
                .schedule(
                        "letters",
                        "a-long-name-".repeat(5),
                        Reminder.in(Duration.ZERO).attempts(1));
        page().show("jobs");
        page().operate("Run export now");
        page().openRow("jobs", "export");
        page().openRow("reminders", "letters");

        awaitPage(() -> assertThat(errors()).containsExactly("whole", "whole", "whole", "whole"));

        page().assertFitsPhone();
    }

    /** For each cell with the error, whether all its text is inside the cell and needs no scrolling. */
    private List<String> errors() {
        return browser().strings("""
                return [...document.querySelectorAll("td[data-title]")]
                    .filter(cell => cell.textContent.includes(arguments[0]))
                    .map(cell => {
                        const text = document.createRange();
                        text.selectNodeContents(cell);
                        const edge = Math.min(...[cell, cell.closest(".scroll")].map(box => box.getBoundingClientRect().right));
                        return text.getBoundingClientRect().right <= edge ? "whole" : "cut off";
                    });
                """, ERROR);
    }

    private NodeApplication application() {
        return Objects.requireNonNull(application);
    }
}
