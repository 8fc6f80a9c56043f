package io.barrel.p2p.spring.boot.internal.cloud;

import io.barrel.p2p.spring.boot.internal.cloud.RegistryQuestion.Answer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Decides when other discovery clients are asked for a name of the cluster, and how long a call waits for them. The
 * load balancer does not cache the cluster's instances, so each call would otherwise wait for a registry such as
 * Consul. Any thread may call it, and it never waits for a client; its monitor guards the questions.
 */
final class RegistryAnswers {

    /** How long after the start of a question calls stop waiting for it. */
    static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Well below the 35 s for which the load balancer caches the answers of those clients. */
    static final long TTL_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Twice the load balancer's timeout. Without a limit, one lost request would prevent all further questions. */
    static final long GIVE_UP_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** More services than an application calls. Beyond this number the answers are forgotten. */
    static final int MAX_NAMES = 1_024;

    private final Map<String, RegistryQuestion> questions = new HashMap<>();
    private final LongSupplier nanos;

    /**
     * What a call gets from the other clients.
     *
     * @param listed their instances; empty if the cluster answers
     * @param patience how long the call waits for them
     */
    record Reply(CompletableFuture<List<ServiceInstance>> listed, Duration patience) {

        private static Reply atOnce(List<ServiceInstance> listed) {
            return new Reply(CompletableFuture.completedFuture(listed), Duration.ZERO);
        }
    }

    RegistryAnswers(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Replies to one call, and asks the clients if that is due. They may block. */
    synchronized Reply replyFor(String name, Supplier<List<ServiceInstance>> clients) {
        long now = nanos.getAsLong();
        RegistryQuestion question = questions.get(name);
        if (question == null ? makeRoom() : !question.isOpen() && now - question.askedAt() >= TTL_NANOS) {
            question = RegistryQuestion.ask(name, clients, question == null ? null : question.latestAnswer(), nanos);
            questions.put(name, question);
        }
        return question == null ? Reply.atOnce(List.of()) : replyFrom(question);
    }

    private boolean makeRoom() {
        if (questions.size() >= MAX_NAMES) {
            questions.values().removeIf(question -> !question.isOpen());
        }
        return questions.size() < MAX_NAMES;
    }

    /** A miss holds until the next answer. Instances expire, because they may have gone. */
    private Reply replyFrom(RegistryQuestion question) {
        long now = nanos.getAsLong();
        long age = now - question.askedAt();
        if (age >= GIVE_UP_NANOS) {
            question.interrupt();
        }
        Answer latest = question.latestAnswer();
        if (latest != null && (latest.instances().isEmpty() || now - latest.at() < TTL_NANOS)) {
            return Reply.atOnce(latest.instances());
        }
        return age < PATIENCE_NANOS
                ? new Reply(question.instances(), Duration.ofNanos(PATIENCE_NANOS - age))
                : Reply.atOnce(List.of());
    }

    /** Interrupts the open questions. */
    synchronized void interrupt() {
        questions.values().forEach(RegistryQuestion::interrupt);
    }
}
