package io.barrel.p2p.test;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.internal.client.service.LocalServices;
import io.barrel.p2p.internal.state.service.ServiceNames;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.messaging.MessagingException;
import io.barrel.p2p.messaging.MessagingFailure;
import io.barrel.p2p.service.NoSuchServiceException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Calls of a node to a service of its own that the registry does not list. */
class LocalServiceTests {

    private static final String SERVICE = "shop";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @AutoClose
    private final InMemoryCluster cluster = TestCluster.inMemory(2);

    private final TestNode own = cluster.node(0);
    private final TestNode other = cluster.node(1);
    private final List<String> handled = new CopyOnWriteArrayList<>();

    @BeforeEach
    void connect() {
        cluster.awaitConnected();
        cluster.advance(TIMEOUT);
    }

    @Test
    void serviceCanBeCalledInTheLineAfterItsRegistration() {
        own.p2p().services().register(SERVICE, Map.of(), answering("own"));

        assertThat(call(own)).isEqualTo("own");
    }

    @Test
    void localServiceTakesCallsAndCastsOfItsOwnNodeOnlyUntilItEnds() {
        Subscription local = registerLocally();

        assertThat(call(own)).isEqualTo("local");
        own.p2p().services().cast(SERVICE, ByteBuffer.allocate(0));
        cluster.advance(TIMEOUT);
        assertThat(own.p2p().services().services()).isEmpty();
        assertThat(other.p2p().services().services()).isEmpty();

        // As a member would, whose registry is out of date.
        CompletionStage<ByteBuffer> stale = other.p2p()
                .messaging()
                .request(own.name(), ServiceNames.address(SERVICE), ByteBuffer.allocate(0), TIMEOUT);
        assertThatExceptionOfType(CompletionException.class)
                .isThrownBy(() -> text(stale))
                .havingCause()
                .isInstanceOfSatisfying(MessagingException.class, failure -> {
                    assertThat(failure.failure()).isEqualTo(MessagingFailure.NO_HANDLER);
                    assertThat(failure.mayHaveBeenHandled()).isFalse();
                });

        local.close();
        assertThatExceptionOfType(CompletionException.class)
                .isThrownBy(() -> call(own))
                .withCauseInstanceOf(NoSuchServiceException.class);
        assertThat(handled).containsExactly("local", "local");
    }

    @Test
    void memberThatOffersTheServiceIsPreferredToTheLocalOne() {
        registerLocally();
        other.p2p().services().register(SERVICE, Map.of(), answering("other"));
        cluster.advance(TIMEOUT);
        assertThat(call(own)).isEqualTo("other");

        own.p2p().services().register(SERVICE, Map.of(), answering("own"));
        assertThat(call(own)).isEqualTo("own");
    }

    private Subscription registerLocally() {
        return ((LocalServices) own.p2p().services()).registerLocally(SERVICE, answering("local"));
    }

    private MessageHandler answering(String answer) {
        return message -> {
            handled.add(answer);
            return CompletableFuture.completedStage(UTF_8.encode(answer));
        };
    }

    private String call(TestNode caller) {
        return text(caller.p2p().services().call(SERVICE, ByteBuffer.allocate(0), TIMEOUT));
    }

    private String text(CompletionStage<ByteBuffer> reply) {
        CompletableFuture<ByteBuffer> future = reply.toCompletableFuture();
        cluster.advanceUntil(future::isDone, TIMEOUT);
        return UTF_8.decode(future.join()).toString();
    }
}
