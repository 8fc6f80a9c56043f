package io.barrel.p2p.internal.runtime.delivery;

import io.barrel.p2p.internal.base.concurrent.CallSite;
import io.barrel.p2p.internal.base.memory.FairQueue;
import io.barrel.p2p.internal.client.HandlerRegistry;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.protocol.rpc.Delivery;
import io.barrel.p2p.internal.protocol.rpc.ExchangeInput;
import io.barrel.p2p.internal.protocol.rpc.ExchangeOutput;
import io.barrel.p2p.internal.runtime.loop.HandlerContext;
import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.messaging.MessagingFailure;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * Dispatches inbound messages to handlers, with a mailbox per conversation. The messages of one conversation run
 * sequentially, unless the handler is unordered; conversations run concurrently. The messaging protocol bounds how many
 * are queued. The loop fills the mailboxes and alone keeps the map of them. One {@code -handlers} or {@code -beside}
 * thread at a time drains a mailbox, which it takes from the synchronized queue of those that are ready.
 */
final class HandlerDispatcher {

    /**
     * After so many messages of a conversation, and the rest of a batch, the thread yields to a waiting conversation.
     */
    private static final int SLICE = 64;

    /** It also yields after this time slice, in milliseconds, even within a batch. */
    private static final long SLICE_MILLIS = 5;

    private final HandlerRegistry handlers;
    private final HandlerInvoker invoker;
    private final Executor executor;
    private final Executor nestedExecutor;
    private final Consumer<ExchangeInput> post;
    private final Loop loop;
    private final Map<Object, Mailbox> open = new HashMap<>();
    private final LongAdder handling = new LongAdder();
    private final AtomicInteger nestedRunning = new AtomicInteger();
    private final int threads;

    /** How many open mailboxes have messages that other handlers wait for. Used by the loop only. */
    private int awaitedMailboxes;

    /**
     * Mailboxes that wait for a thread. A conversation with a mailbox per message gets no larger share than another.
     */
    private final FairQueue<Mailbox> ready = new FairQueue<>(mailbox -> mailbox.conversation);

    /**
     * How many tasks the executor has beyond the mailboxes in {@link #ready}, because another thread has taken theirs.
     */
    private final AtomicInteger spareTasks = new AtomicInteger();

    /** Whether a mailbox was given an extra thread and has not started. */
    private volatile boolean extraThreadPending;

    /**
     * Creates an instance with no messages.
     *
     * @param post takes the results of messages, from any thread
     */
    HandlerDispatcher(MessagingDependencies dependencies, Consumer<ExchangeInput> post, Loop loop) {
        this.handlers = dependencies.handlers();
        this.invoker = new HandlerInvoker(handlers, post, dependencies.failures());
        this.executor = dependencies.executor();
        this.nestedExecutor = dependencies.nestedExecutor();
        this.threads = dependencies.config().handlerThreads();
        this.post = post;
        this.loop = loop;
    }

    /** Messages whose handlers have not returned. Any thread. */
    int handling() {
        return handling.intValue();
    }

    /** Passes a message to its handler. On the loop. */
    void deliver(Delivery delivery) {
        MessageHandler handler = handlers.find(delivery.message().address());
        if (handler == null || handler.isOrdered()) {
            mailbox(delivery, true).add(delivery);
            return;
        }
        for (Delivery part : delivery.messageCount() > 1 ? delivery.split() : List.of(delivery)) {
            part.markUnordered();
            mailbox(part, true).add(part);
        }
    }

    /**
     * Handles a nested request immediately, out of order. On the loop.
     *
     * @param first whether it was not delivered before
     */
    void deliverNested(Delivery delivery, boolean first) {
        Mailbox mailbox = mailbox(delivery, first);
        if (!runNested(() -> handle(delivery, mailbox))) {
            reject(delivery, mailbox);
        }
    }

    /** False if too many messages are already handled out of order, or the node stops. */
    private boolean runNested(Runnable task) {
        if (nestedRunning.incrementAndGet() <= MessagingDependencies.MAX_NESTED) {
            try {
                nestedExecutor.execute(() -> {
                    try {
                        task.run();
                    } finally {
                        nestedRunning.decrementAndGet();
                    }
                });
                return true;
            } catch (RejectedExecutionException e) {
                // The node stops.
            }
        }
        nestedRunning.decrementAndGet();
        return false;
    }

    /**
     * If all handler threads are blocked on replies, gives an extra thread to a conversation that other handlers wait
     * for, because it may be the one that blocks them all. On the loop, after each input.
     */
    void preventStarvation() {
        boolean possible = awaitedMailboxes > 0
                && !ready.isEmpty()
                && !extraThreadPending
                && nestedRunning.get() < MessagingDependencies.MAX_NESTED;
        if (!possible || !areAllThreadsWaiting()) {
            return;
        }
        Mailbox next = ready.poll(mailbox -> mailbox.awaited);
        if (next == null) {
            return;
        }
        extraThreadPending = true;
        boolean started = false;
        try {
            // The mailbox keeps the extra thread without a time slice: nothing would give it another thread.
            started = runNested(() -> run(next, Long.MAX_VALUE));
        } finally {
            // Also runs if no thread can be started: the mailbox's executor task spins until one branch has run.
            if (started) {
                spareTasks.incrementAndGet();
            } else {
                extraThreadPending = false;
                ready.add(next);
            }
        }
    }

    private boolean areAllThreadsWaiting() {
        int waiting = 0;
        for (Mailbox mailbox : open.values()) {
            Delivery current = mailbox.current.get();
            if (current != null) {
                if (!current.isAwaitingReply()) {
                    return false;
                }
                waiting++;
            }
        }
        return waiting >= threads;
    }

    private void runNext() {
        Mailbox next = next();
        if (next != null) {
            run(next, loop.now() + SLICE_MILLIS);
        }
    }

    /** The mailbox that a task of the executor must process; null if another thread has taken it. */
    private @Nullable Mailbox next() {
        Mailbox next = ready.poll();
        while (next == null && !trySpareTask()) {
            // Another thread has taken a mailbox, and has not counted it yet.
            Thread.onSpinWait();
            next = ready.poll();
        }
        return next;
    }

    private boolean trySpareTask() {
        return spareTasks.getAndUpdate(tasks -> Math.max(0, tasks - 1)) > 0;
    }

    /** Processes a mailbox, at least until that time. */
    private void run(Mailbox mailbox, long deadline) {
        try {
            mailbox.run(deadline);
        } finally {
            extraThreadPending = false;
        }
    }

    /** Rejects a message without invoking its handler. On the loop. */
    void reject(ExchangeOutput.Refuse refused) {
        ExchangeInput response =
                new ExchangeInput.Failed(refused.delivery(), refused.failure(), refused.detail(), refused.error());
        finish(refused.delivery(), mailbox(refused.delivery(), refused.first()), response);
    }

    private Mailbox mailbox(Delivery delivery, boolean first) {
        Mailbox mailbox = open.computeIfAbsent(
                delivery.orderingKey(),
                queue -> new Mailbox(
                        delivery.conversationKey(), delivery.message().address()));
        if (first) {
            handling.add(delivery.messageCount());
            mailbox.unfinished++;
        }
        return mailbox;
    }

    /** Reports what is left of a delivery that no handler gets. */
    void onDropped(Delivery delivery, MessagingFailure failure) {
        for (int i = 0; i < delivery.remaining(); i++) {
            invoker.onDropped(delivery.message(), failure);
        }
    }

    private void reject(Delivery delivery, Mailbox mailbox) {
        onDropped(delivery, MessagingFailure.REJECTED);
        ExchangeInput response =
                new ExchangeInput.Failed(delivery, MessagingFailure.REJECTED, "that node is overloaded or stopping");
        finish(delivery, mailbox, response);
    }

    /** A message or a batch is finished. */
    private void finish(Delivery delivery, Mailbox mailbox, @Nullable ExchangeInput response) {
        handling.add(-delivery.remaining());
        if (mailbox.current.get() == delivery) {
            mailbox.current.set(null);
        }
        boolean othersWait = delivery.end();
        post.accept(new ExchangeInput.HandlerReturned(delivery, response));
        if (othersWait) {
            mailbox.start();
        }
    }

    /** The exchange has noted that a message is finished. On the loop. */
    void onFinished(Delivery delivery) {
        Mailbox mailbox = open.get(delivery.orderingKey());
        if (mailbox != null && --mailbox.unfinished == 0) {
            open.remove(delivery.orderingKey());
            awaitedMailboxes -= mailbox.awaited ? 1 : 0;
        }
    }

    /** The messages of one conversation, or one that its handler takes out of order. */
    private final class Mailbox implements CallSite {

        private final Object conversation;
        private final String address;
        private final Queue<Delivery> waiting = new ConcurrentLinkedQueue<>();
        private final AtomicInteger size = new AtomicInteger();

        /** How many messages the exchange has not noted as finished. Used by the loop only. */
        private int unfinished;

        /** Whether other handlers wait for one of the messages, or did. Used by the loop only. */
        private boolean awaited;

        /** The message that is handled in order now. Within a batch, a full fence for each would be too slow. */
        private final AtomicReference<@Nullable Delivery> current = new AtomicReference<>();

        /** End of its time slice, if others wait for a thread. Used by that thread only. */
        private long sliceEnds;

        Mailbox(Object conversation, String address) {
            this.conversation = conversation;
            this.address = address;
        }

        @Override
        public String subject() {
            return HandlerInvoker.service(address).map("service:"::concat).orElse("handler:" + address);
        }

        @Override
        public String description() {
            return HandlerInvoker.service(address).map("the service "::concat).orElse("the handler of " + address);
        }

        /** A message whose caller has timed out stays in its mailbox. */
        @Override
        public Backlog backlog(boolean saturated) {
            Delivery running = current.get();
            boolean withinBatch = running != null && running.messageCount() > 1 && running.remaining() > 0;
            return Stream.concat(Stream.of(this), saturated ? ready.elements().stream() : Stream.empty())
                    .flatMap(mailbox -> mailbox.waiting.stream().filter(next -> mailbox != this || !next.isStarted()))
                    .map(next -> next.message().wantsReply() ? Backlog.CALLS : Backlog.ONE_WAY)
                    .max(Comparator.naturalOrder())
                    .orElse(withinBatch ? Backlog.ONE_WAY : Backlog.NONE);
        }

        void add(Delivery delivery) {
            if (!awaited && delivery.depth() > 0) {
                awaited = true;
                awaitedMailboxes++;
            }
            waiting.add(delivery);
            if (size.getAndIncrement() > 0) {
                return;
            }
            if (delivery.message().wantsReply() && unfinished == 1) {
                start();
            } else {
                // More may come, or nobody waits: one wake-up then serves all that the loop reads in this iteration.
                loop.execute(this::startDeferred);
            }
        }

        private void startDeferred() {
            start();
            preventStarvation();
        }

        private void start() {
            ready.add(this);
            if (trySpareTask()) {
                return;
            }
            try {
                executor.execute(HandlerDispatcher.this::runNext);
            } catch (RejectedExecutionException e) {
                // Too many conversations wait for a thread. No message of this one has begun.
                Mailbox refused = ready.remove(this) ? this : next();
                if (refused != null) {
                    refused.rejectAll();
                }
            }
        }

        private void rejectAll() {
            int refused = size.get();
            for (int i = 0; i < refused; i++) {
                Delivery delivery = waiting.remove();
                if (delivery.abandon()) {
                    reject(delivery, this);
                }
            }
            if (size.addAndGet(-refused) > 0) {
                start();
            }
        }

        private boolean isSliceOver() {
            return !ready.isEmpty() && loop.now() >= sliceEnds;
        }

        private void run(long deadline) {
            sliceEnds = deadline;
            int handled = 0;
            do {
                Delivery delivery = waiting.element();
                Delivery.BeginResult beginning = delivery.begin();
                if (beginning == Delivery.BeginResult.NOT_YET) {
                    return;
                }
                if (beginning == Delivery.BeginResult.NOW) {
                    current.set(delivery);
                    extraThreadPending = false;
                    if (!handle(delivery, this)) {
                        return;
                    }
                }
                waiting.remove();
                handled += delivery.messageCount();
                if (size.decrementAndGet() == 0) {
                    return;
                }
            } while ((handled < SLICE || ready.isEmpty()) && !isSliceOver());
            start();
        }
    }

    /**
     * False if the rest of a batch is handled later: in its next time slice, or after out-of-order messages have
     * finished.
     */
    private boolean handle(Delivery delivery, Mailbox mailbox) {
        ExchangeInput response = null;
        boolean finished = true;
        Delivery enclosing = HandlerContext.current();
        try {
            if (delivery.messageCount() > 1) {
                finished = handleEach(delivery, mailbox);
            } else if (!delivery.isCancelled()) {
                response = invoker.invoke(mailbox, delivery, delivery.message());
            }
        } finally {
            // In a simulation, time passes while a handler runs.
            HandlerContext.set(enclosing);
            if (finished) {
                finish(delivery, mailbox, response);
            }
        }
        return finished;
    }

    private boolean handleEach(Delivery batch, Mailbox mailbox) {
        for (boolean over = false; batch.remaining() > 0 && !batch.isCancelled(); over = mailbox.isSliceOver()) {
            // Cleared before another thread may go on with this mailbox.
            mailbox.current.setRelease(null);
            if (over) {
                batch.pause();
                mailbox.start();
                return false;
            }
            if (!batch.canContinue()) {
                return false;
            }
            mailbox.current.setRelease(batch);
            callNext(batch, mailbox);
            handling.decrement();
        }
        return true;
    }

    /** A message for which there is no memory is lost, as if its handler had failed. */
    private void callNext(Delivery batch, Mailbox mailbox) {
        try {
            Message next = batch.next();
            if (next != null) {
                invoker.invoke(mailbox, batch, next);
            }
        } catch (OutOfMemoryError e) {
            HandlerInvoker.failed(batch, e, Level.WARN);
        }
    }
}
