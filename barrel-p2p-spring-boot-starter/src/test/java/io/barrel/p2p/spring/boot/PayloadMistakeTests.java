package io.barrel.p2p.spring.boot;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.service.NoSuchServiceException;
import io.barrel.p2p.spring.boot.listener.P2pListener;
import io.barrel.p2p.spring.boot.map.P2pMaps;
import io.barrel.p2p.spring.boot.messaging.P2pHandler;
import io.barrel.p2p.spring.boot.messaging.P2pTemplate;
import io.barrel.p2p.spring.boot.schedule.P2pReminders;
import io.barrel.p2p.spring.boot.schedule.ReminderListener;
import io.barrel.p2p.spring.boot.service.P2pClients;
import io.barrel.p2p.spring.boot.service.P2pService;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Every feature asks the same check, and a caller learns why nobody answers. */
class PayloadMistakeTests {

    private static final String SECRET = "hunter2";
    private static final Reminder LATER = Reminder.in(Duration.ofDays(1));

    @AutoClose
    private static NodeApplication app;

    private static List<String> atStart;

    static class Bare {
        String id = "";

        <T> T with(Class<T> type) {
            id = SECRET;
            return type.cast(this);
        }
    }

    public static class Unreadable {
        public final String id;

        public Unreadable(String id) {
            this.id = id;
        }

        public Unreadable(String id, int cents) {
            this.id = id + cents;
        }
    }

    record Customer(String id) {}

    record Marker() {}

    static class Parcel {
        public int grams;
    }

    static class InsuredParcel extends Parcel {
        public int cents;
    }

    interface Billing {
        Marker bill(Customer customer);
    }

    interface Shipping {
        int ship(Bare parcel);
    }

    interface Pricing {
        int price();
    }

    @P2pService("billing")
    static class Shop implements Billing {

        @Override
        public Marker bill(Customer customer) {
            return new Marker();
        }

        @ReminderListener("unreadable")
        void on(Unreadable payload) {}

        @ReminderListener("readable")
        void on(Customer payload) {}

        @ReminderListener("parcel")
        void on(Parcel payload) {}
    }

    @Component("prices")
    static class Prices implements Pricing {

        @Override
        public int price() {
            return 1;
        }

        @Scheduled(fixedRate = 1000)
        void refresh() {}
    }

    static class Clients {

        @Bean
        Pricing pricingClient(P2pClients clients) {
            return clients.client(Pricing.class, "pricing");
        }
    }

    @BeforeAll
    static void start(@TempDir Path data) {
        app = NodeApplication.start(WebApplicationType.NONE, List.of(Shop.class, Prices.class, Clients.class), data);
        atStart = reported();
    }

    private static List<String> reported() {
        return app.node().problems().current().stream()
                .filter(problem -> problem.code().id().equals("payload_not_serializable"))
                .map(problem -> String.valueOf(problem.subject()).replaceFirst(".*\\$", ""))
                .toList();
    }

    private static void done(CompletionStage<Void> call) {
        assertThat(call.toCompletableFuture()).succeedsWithin(AWAIT_TIMEOUT);
    }

    @Test
    void classThatCannotBeCreatedIsReportedAtTheStart() {
        assertThat(atStart).containsExactly("Unreadable");
    }

    static class Listening {
        @P2pListener("news")
        void on(List<Bare> news) {}
    }

    static class Reminded {
        @ReminderListener("due")
        void on(Bare due) {}
    }

    static class Replying {
        @P2pHandler("ask")
        Bare ask() {
            return new Bare();
        }
    }

    @P2pService("shipping")
    static class Shipper implements Shipping {
        @Override
        public int ship(Bare parcel) {
            return 1;
        }
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(classes = {Listening.class, Reminded.class, Replying.class, Shipper.class})
    void methodThatDeclaresAClassThatLosesStateFailsTheStart(Class<?> bean, @TempDir Path data) {
        assertThatThrownBy(() -> NodeApplication.start(WebApplicationType.NONE, List.of(bean), data)
                        .close())
                .hasStackTraceContaining("$Bare is written as {}, and loses the value of its field id")
                .hasStackTraceContaining("transient");
    }

    @Test
    void clientMapAndBroadcastRefuseAClassThatLosesState() {
        Stream.<ThrowingCallable>of(
                        () -> app.context.getBean(P2pClients.class).client(Shipping.class, "shipping"),
                        () -> app.context.getBean(P2pMaps.class).map("values", String.class, Bare.class),
                        () -> app.context.getBean(P2pTemplate.class).publish("news", List.of(new Bare())))
                .forEach(use -> assertThatThrownBy(use).hasMessageContainingAll("its field id", "transient"));
    }

    @Test
    void reminderIsRefusedIfItsStateIsLostOrItsListenerCannotReadIt() {
        refused("elsewhere", new Bare().with(Bare.class), "$Bare is written as {}");
        refused(
                "unreadable",
                new Unreadable(SECRET),
                "no usable constructor or deserializer for " + Unreadable.class.getName());
        refused("readable", SECRET, "its listener cannot read it");
    }

    private static void refused(String topic, Object payload, String reason) {
        P2pReminders reminders = app.context.getBean(P2pReminders.class);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> reminders.schedule(topic, "refused", LATER, payload))
                .withMessageContaining(reason)
                .satisfies(e -> assertThat(Throwables.getStackTrace(e)).doesNotContain(SECRET));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> reminders.scheduleAfterCommit(topic, "refused", LATER, payload))
                .withMessageContaining(reason);
        assertThat(reminders.find(topic, "refused")).isEmpty();
    }

    @Test
    void reminderWithoutStateOrOfAnotherClassIsAccepted() {
        P2pReminders reminders = app.context.getBean(P2pReminders.class);

        done(reminders.schedule("readable", "a", LATER, new Unreadable("a")));
        done(reminders.schedule("readable", "b", LATER, new Marker()));
        done(reminders.schedule("elsewhere", "c", LATER, new Unreadable("c")));
    }

    @Test
    void reminderThatItsListenerReadsAsASuperclassIsReported() {
        done(app.context.getBean(P2pReminders.class).schedule("parcel", "a", LATER, new InsuredParcel()));

        assertThat(reported()).contains("InsuredParcel");
    }

    @Test
    void callerLearnsOfABeanThatIsNotOfferedAndOfSimilarNames() {
        assertThatExceptionOfType(NoSuchServiceException.class)
                .isThrownBy(() ->
                        app.context.getBean("pricingClient", Pricing.class).price())
                .withMessageContaining("The bean 'prices' implements Pricing, but has no @P2pService")
                .withMessageNotContaining("pricingClient");
        Billing misspelled = app.context.getBean(P2pClients.class).client(Billing.class, "Biling");
        assertThatExceptionOfType(NoSuchServiceException.class)
                .isThrownBy(() -> misspelled.bill(new Customer("a")))
                .withMessageEndingWith("Similar names: billing");
    }

    @Test
    void scheduledMethodThatTheClusterDoesNotGuardGetsOnlyAdvice() {
        assertThat(app.node().problems().current()).extracting(Problem::subject).doesNotContain("prices.refresh");
        assertThat(app.node().problems().advice()).extracting(Problem::subject).contains("prices.refresh");
    }
}
