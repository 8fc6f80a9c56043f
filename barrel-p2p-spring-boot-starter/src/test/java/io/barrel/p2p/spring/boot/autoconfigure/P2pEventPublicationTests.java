package io.barrel.p2p.spring.boot.autoconfigure;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.event.DownReason;
import io.barrel.p2p.event.MemberDown;
import io.barrel.p2p.event.MemberSuspected;
import io.barrel.p2p.event.MemberUp;
import io.barrel.p2p.event.P2pEvent;
import io.barrel.p2p.event.PeerDown;
import io.barrel.p2p.event.PeerUp;
import io.barrel.p2p.event.SuspicionReason;
import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.concurrent.ApplicationExecutor;
import io.barrel.p2p.internal.base.concurrent.CallSite;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.spring.boot.Unprintable;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.AbstractApplicationEventMulticaster;
import org.springframework.context.event.ApplicationEventMulticaster;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.Order;
import org.springframework.core.task.SimpleAsyncTaskExecutor;

class P2pEventPublicationTests {

    private static final String MULTICASTER = AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME;

    private final MockNode mock = new MockNode();

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(P2pAutoConfiguration.class))
            .withBean(BarrelP2p.class, () -> mock.node)
            .withBean(Throwing.class)
            .withBean(Recording.class);

    @Test
    void eventsAreApplicationEventsInOrder() {
        PeerUp up = new PeerUp(MockNode.ACTIVE);
        PeerDown down = new PeerDown(MockNode.ACTIVE, DownReason.GRACEFUL);
        runner.run(context -> {
            mock.publish(up);
            mock.publish(down);

            Recording recording = context.getBean(Recording.class);
            assertThat(recording.all).containsExactly(up, down);
            assertThat(recording.downs).containsExactly(down);
        });
        assertThat(mock.listeners).as("subscriptions of a closed context").isEmpty();
    }

    @Test
    void eventsOfMembersAreApplicationEvents() {
        MemberUp up = new MemberUp(MockNode.ACTIVE, 1);
        MemberSuspected suspected =
                new MemberSuspected(MockNode.ACTIVE, 1, MockNode.PASSIVE, SuspicionReason.LINK_LOST);
        MemberDown down = new MemberDown(MockNode.ACTIVE, 1, false, MockNode.PASSIVE, SuspicionReason.LINK_LOST);
        runner.run(context -> {
            List.of(up, suspected, down).forEach(mock::publish);

            assertThat(context.getBean(Recording.class).all).containsExactly(up, suspected, down);
        });
    }

    @Test
    void throwingListenerHarmsNeitherTheListenersAfterItNorTheNode() {
        runner.run(context -> {
            assertThatCode(() -> mock.publish(new PeerUp(MockNode.ACTIVE))).doesNotThrowAnyException();

            assertThat(context.getBean(Throwing.class).called).isEqualTo(1);
            assertThat(context.getBean(Recording.class).all).hasSize(1);
        });
    }

    @Test
    void mistakeOfAnApplicationListenerDoesNotReachTheNext() throws Exception {
        List<Runnable> mistakes = List.of(
                () -> {
                    throw new AssertionError("not my day");
                },
                () -> {
                    throw new Unprintable();
                },
                () -> Thread.currentThread().interrupt(),
                () -> {});
        List<Boolean> beganInterrupted = new CopyOnWriteArrayList<>();
        ApplicationExecutor events = new ApplicationExecutor(Executors.newSingleThreadExecutor(), 1);
        Runnable publish = () -> mock.publish(new PeerDown(MockNode.ACTIVE, DownReason.GRACEFUL));
        CallSite site = CallSite.of("event", "PeerUp", "a listener", () -> false);
        runner.run(context -> {
            for (Runnable mistake : mistakes) {
                context.addApplicationListener(ApplicationListener.forPayload(event -> {
                    beganInterrupted.add(Thread.currentThread().isInterrupted());
                    mistake.run();
                }));
            }

            assertThat(events.submit(() -> ApplicationCode.run(site, publish::run, failure -> {}))
                            .get())
                    .isTrue();
        });
        events.shutdown();

        assertThat(beganInterrupted).containsExactly(false, false, false, false);
    }

    @Test
    void listenerKeepsItsInterruptFlagWithAMulticasterOfTheApplication() {
        List<Boolean> kept = new CopyOnWriteArrayList<>();
        ApplicationExecutor events = new ApplicationExecutor(Executors.newSingleThreadExecutor(), 1);
        Runnable publish = () -> mock.publish(new PeerDown(MockNode.ACTIVE, DownReason.GRACEFUL));

        runner.withBean(
                        MULTICASTER,
                        ApplicationEventMulticaster.class,
                        () -> new SimpleApplicationEventMulticaster() {})
                .run(context -> {
                    context.addApplicationListener(ApplicationListener.forPayload(event -> {
                        Thread.currentThread().interrupt();
                        // As when a broadcast serializes its payload.
                        ApplicationCode.run(() -> {}, failure -> {});
                        kept.add(Thread.interrupted());
                    }));
                    events.submit(() -> ApplicationCode.run(publish::run, failure -> {}))
                            .get();
                });
        events.shutdown();

        assertThat(kept).containsExactly(true);
    }

    @Test
    void destroyedListenerGetsNoEvents() {
        List<Object> received = new CopyOnWriteArrayList<>();
        runner.withBean("listener", ApplicationListener.class, () -> ApplicationListener.forPayload(received::add))
                .run(context -> {
                    ((DefaultListableBeanFactory) context.getBeanFactory()).removeBeanDefinition("listener");
                    mock.publish(new PeerDown(MockNode.ACTIVE, DownReason.GRACEFUL));
                });

        assertThat(received).isEmpty();
    }

    @Test
    void listenersOfOtherEventsThrowAsUsual() {
        runner.withBean(ThrowingOnText.class)
                .run(context -> assertThatIllegalStateException()
                        .isThrownBy(() -> context.publishEvent("text"))
                        .withMessage("not my day"));
    }

    @Test
    void multicasterIsThatOfSpring() {
        runner.run(context ->
                assertThat(context.getBean(MULTICASTER)).hasSameClassAs(new SimpleApplicationEventMulticaster()));
    }

    @Test
    void throwingMethodHarmsNoMethodAfterItWhateverTheMulticaster() {
        for (Class<? extends ApplicationEventMulticaster> type :
                List.of(SimpleApplicationEventMulticaster.class, StoppingMulticaster.class)) {
            runner.withBean(ThrowingMethod.class)
                    .withBean(MULTICASTER, ApplicationEventMulticaster.class, () -> BeanUtils.instantiateClass(type))
                    .run(context -> {
                        mock.publish(new PeerDown(MockNode.ACTIVE, DownReason.GRACEFUL));

                        assertThat(context.getBean(MULTICASTER)).isInstanceOf(type);
                        assertThat(context.getBean(ThrowingMethod.class).called).isEqualTo(1);
                        assertThat(context.getBean(Recording.class).all).hasSize(1);
                        assertThat(context.getBean(Recording.class).downs).hasSize(1);
                    });
        }
    }

    @Test
    void asynchronousMulticasterCallsOnItsOwnThreads() {
        SimpleApplicationEventMulticaster asynchronous = new SimpleApplicationEventMulticaster();
        asynchronous.setTaskExecutor(new SimpleAsyncTaskExecutor("events-"));
        runner.withBean(MULTICASTER, ApplicationEventMulticaster.class, () -> asynchronous)
                .withBean(ThrowingMethod.class)
                .run(context -> {
                    mock.publish(new PeerDown(MockNode.ACTIVE, DownReason.GRACEFUL));

                    Recording recording = context.getBean(Recording.class);
                    await().atMost(AWAIT_TIMEOUT)
                            .untilAsserted(() -> assertThat(recording.threads)
                                    .hasSize(2)
                                    .allMatch(thread -> thread.startsWith("events-")));
                });
    }

    @Test
    void parentAndChildReceiveNodeEventsOnce() {
        runner.run(parent -> runner(AutoConfigurations.of(P2pAutoConfiguration.class))
                .withParent(parent)
                .withBean(Recording.class)
                .run(child -> {
                    mock.publish(new PeerUp(MockNode.ACTIVE));

                    assertThat(parent.getBean(Recording.class).all).hasSize(1);
                    assertThat(child.getBean(Recording.class).all).hasSize(1);
                }));
    }

    @Test
    void parentWithoutTheStarterReceivesNodeEventsOfItsChild() {
        runner(AutoConfigurations.of())
                .withBean(Recording.class)
                .run(parent -> runner.withParent(parent).run(child -> {
                    mock.publish(new PeerUp(MockNode.ACTIVE));

                    assertThat(parent.getBean(Recording.class).all).hasSize(1);
                    assertThat(child.getBean(Recording.class).all).hasSize(1);
                }));
    }

    @Test
    void throwingListenerOfAParentWithoutTheStarterHarmsNoOther() {
        runner(AutoConfigurations.of())
                .withBean(Recording.class)
                .run(above -> runner(AutoConfigurations.of())
                        .withParent(above.getSourceApplicationContext())
                        .withBean(ThrowingMethod.class)
                        .withBean(Throwing.class)
                        .withBean(Recording.class)
                        .run(parent -> runner.withParent(parent.getSourceApplicationContext())
                                .run(child -> {
                                    mock.publish(new PeerUp(MockNode.ACTIVE));

                                    assertThat(parent.getBean(ThrowingMethod.class).called)
                                            .isEqualTo(1);
                                    assertThat(parent.getBean(Throwing.class).called)
                                            .isEqualTo(1);
                                    assertThat(parent.getBean(Recording.class).all)
                                            .hasSize(1);
                                    assertThat(above.getBean(Recording.class).all)
                                            .hasSize(1);
                                })));
    }

    @Test
    void parentReceivesThroughAMulticasterOfItsOwn() {
        SimpleApplicationEventMulticaster asynchronous = new SimpleApplicationEventMulticaster();
        asynchronous.setTaskExecutor(new SimpleAsyncTaskExecutor("events-"));
        runner(AutoConfigurations.of())
                .withBean(MULTICASTER, ApplicationEventMulticaster.class, () -> asynchronous)
                .withBean(Recording.class)
                .run(parent -> runner.withParent(parent.getSourceApplicationContext())
                        .run(child -> {
                            mock.publish(new PeerUp(MockNode.ACTIVE));

                            Recording recording = parent.getBean(Recording.class);
                            await().atMost(AWAIT_TIMEOUT)
                                    .untilAsserted(() -> assertThat(recording.threads)
                                            .singleElement()
                                            .asString()
                                            .startsWith("events-"));
                        }));
    }

    @Test
    void lazyListenersReceiveEvents() {
        runner.withInitializer(context ->
                        context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
                .run(context -> {
                    mock.publish(new PeerUp(MockNode.ACTIVE));

                    assertThat(context.getBean(Recording.class).all).hasSize(1);
                });
    }

    private static ApplicationContextRunner runner(AutoConfigurations configurations) {
        return new ApplicationContextRunner().withConfiguration(configurations);
    }

    /** As that of Spring Modulith, it stops at the first listener that throws. */
    static class StoppingMulticaster extends AbstractApplicationEventMulticaster {

        @Override
        public void multicastEvent(ApplicationEvent event) {
            multicastEvent(event, ResolvableType.forInstance(event));
        }

        @Override
        @SuppressWarnings({"unchecked", "rawtypes"})
        public void multicastEvent(ApplicationEvent event, @Nullable ResolvableType type) {
            for (ApplicationListener listener :
                    getApplicationListeners(event, type == null ? ResolvableType.forInstance(event) : type)) {
                listener.onApplicationEvent(event);
            }
        }
    }

    static class Throwing implements ApplicationListener<org.springframework.context.PayloadApplicationEvent<PeerUp>> {

        int called;

        @Override
        public void onApplicationEvent(org.springframework.context.PayloadApplicationEvent<PeerUp> event) {
            called++;
            throw new IllegalStateException("not my day");
        }
    }

    static class Recording {

        final List<P2pEvent> all = new ArrayList<>();
        final List<PeerDown> downs = new ArrayList<>();
        final List<String> threads = new CopyOnWriteArrayList<>();

        @EventListener
        @Order
        void on(P2pEvent event) {
            all.add(event);
            threads.add(Thread.currentThread().getName());
        }

        @EventListener
        void onDown(PeerDown down) {
            downs.add(down);
            threads.add(Thread.currentThread().getName());
        }
    }

    static class ThrowingMethod {

        int called;

        @EventListener
        @Order(Ordered.HIGHEST_PRECEDENCE)
        void on(P2pEvent event) {
            called++;
            throw new IllegalStateException("not my day");
        }
    }

    static class ThrowingOnText {

        @EventListener
        void on(String text) {
            throw new IllegalStateException("not my day");
        }
    }
}
