package io.barrel.p2p.spring.boot.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.barrel.p2p.service.NoSuchServiceException;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.spring.boot.service.P2pClients;
import io.barrel.p2p.spring.boot.service.P2pOneWay;
import io.barrel.p2p.wire.NodeId;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;

/** Beans that use the cluster before their node has started, and after it has stopped. */
@ExtendWith(OutputCaptureExtension.class)
class CallBeforeTheStartTests {

    private static final String NOT_YET = "this node has not started yet";

    @Test
    void callerIsInformedThatTheNodeHasNotStartedAndWhereToCall(@TempDir Path data, CapturedOutput output) {
        Eager eager;
        try (NodeApplication application = NodeApplication.start(WebApplicationType.NONE, List.of(Eager.class), data)) {
            eager = application.context.getBean(Eager.class);

            assertThat(eager.failures)
                    .hasSize(6)
                    .allSatisfy(failure -> assertThat(failure)
                            .hasMessageContaining(NOT_YET)
                            .hasMessageContaining("ApplicationRunner"));
            assertThat(eager.answers).isEmpty();
            assertThat(output)
                    .containsOnlyOnce("Cannot publish to news: " + NOT_YET)
                    .containsOnlyOnce("Cannot send to shelf: " + NOT_YET)
                    .containsOnlyOnce("Cannot call shop: " + NOT_YET)
                    .containsOnlyOnce("Cannot list the members: " + NOT_YET);
            // Where the message says it works, it does.
            assertThat(eager.published).succeedsWithin(Duration.ofSeconds(30));
        }
        assertThat(eager.publishedAtTheEnd).succeedsWithin(Duration.ofSeconds(30));
        assertThat(output).containsOnlyOnce("Cannot publish to farewell: this node has stopped");
    }

    @Test
    void nothingIsReportedForAnApplicationThatCallsInTime(@TempDir Path data, CapturedOutput output) {
        NodeApplication.start(WebApplicationType.NONE, List.of(), data).close();

        assertThat(output).contains("stopped").doesNotContain("Cannot ");
    }

    interface Shop {

        int price(String item);

        @P2pOneWay
        void buy(String item);
    }

    static class Eager implements InitializingBean, SmartInitializingSingleton, ApplicationRunner {

        private static final NodeId OTHER = NodeId.of("orders@b");

        private final List<Throwable> failures = new ArrayList<>();
        private final List<MemberReply<String>> answers;
        private final P2pTemplate template;
        private final Shop shop;

        @SuppressWarnings("NullAway.Init")
        private CompletionStage<Void> published;

        @SuppressWarnings("NullAway.Init")
        private CompletionStage<Void> publishedAtTheEnd;

        Eager(P2pTemplate template, P2pClients clients) {
            this.template = template;
            this.shop = clients.client(Shop.class, "shop");
            failedWith(template.publish("news", "constructed"));
            answers = template.requestAll("shelf", "tea", String.class, Duration.ofSeconds(1))
                    .toCompletableFuture()
                    .join();
        }

        private void failedWith(CompletionStage<?> stage) {
            failures.add(catchThrowable(() -> stage.toCompletableFuture().join()));
        }

        @PostConstruct
        void construct() {
            failedWith(template.publish("news", "ready"));
            failedWith(template.request(OTHER, "shelf", "tea", String.class));
            failures.add(catchThrowable(() -> shop.price("tea")));
            shop.buy("tea");
        }

        @Override
        public void afterPropertiesSet() {
            failedWith(template.send(OTHER, "shelf", "tea"));
        }

        @Override
        public void afterSingletonsInstantiated() {
            assertThatExceptionOfType(NoSuchServiceException.class)
                    .isThrownBy(() -> shop.price("gin"))
                    .satisfies(failures::add);
        }

        @Override
        public void run(ApplicationArguments arguments) {
            published = template.publish("news", "running");
        }

        @EventListener(ContextClosedEvent.class)
        void closing() {
            publishedAtTheEnd = template.publish("news", "closing");
        }

        @PreDestroy
        void destroyed() {
            template.publish("farewell", "gone");
        }
    }
}
