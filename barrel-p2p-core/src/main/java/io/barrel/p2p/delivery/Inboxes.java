package io.barrel.p2p.delivery;

import io.barrel.p2p.memory.FairQueue;
import io.barrel.p2p.messaging.Delivery;
import io.barrel.p2p.messaging.ExchangeInput;
import io.barrel.p2p.messaging.ExchangeOutput;
import io.barrel.p2p.messaging.Handlers;
import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.messaging.MessagingFailure;
import io.barrel.p2p.transport.Loop;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * Dispatches inbound messages to handlers, with a mailbox per conversation. The messages of one conversation run
 * sequentially, unless the handler is unordered; conversations run concurrently. The messaging protocol bounds how
 * many are queued.
 */
final class Inboxes {

    /**
     * After so many messages of a conversation, and the rest of a batch, the thread yields to a waiting conversation.
     */
    private static final int SLICE = 64;

    /** It also yields after this time slice, in milliseconds, even within a batch. */
    private static final long SLICE_MILLIS = 5;

    private final Handlers handlers;
    private final HandlerCalls calls;
    private final Executor executor;
    private final Executor besides;
    private final Consumer<ExchangeInput> post;
    private final Loop loop;
    private final Map<Object, Inbox> open = new HashMap<>();
    private final LongAdder handling = new LongAdder();
    private final AtomicInteger beside = new AtomicInteger();
    private final int threads;

    /** How many open mailboxes have messages that other handlers wait for. Used by the loop only. */
    private int awaitedInboxes;

    /**
     * Mailboxes that wait for a thread. A conversation with a mailbox per message gets no larger share than another.
     */
    private final FairQueue<Inbox> ready = new FairQueue<>(inbox -> inbox.conversation);

    /**
     * How many tasks the executor has beyond the mailboxes in {@link #ready}, because another thread has taken theirs.
     */
    private final AtomicInteger spare = new AtomicInteger();

    /** Whether a mailbox was given an extra thread and has not started. */
    private volatile boolean relieving;

    /**
     * Creates an instance with no messages.
     *
     * @param post takes the results of messages, from any thread
     */
    Inboxes(MessagingParts parts, Consumer<ExchangeInput> post, Loop loop) {
        this.handlers = parts.handlers();
        this.calls = new HandlerCalls(handlers, post);
        this.executor = parts.executor();
        this.besides = parts.beside();
        this.threads = parts.config().handlerThreads();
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
            inbox(delivery, true).add(delivery);
            return;
        }
        for (Delivery part : delivery.messages() > 1 ? delivery.apart() : List.of(delivery)) {
            part.leaveOrder();
            inbox(part, true).add(part);
        }
    }

    /**
     * Handles a nested request immediately, out of order. On the loop.
     *
     * @param first whether it was not delivered before
     */
    void deliverBeside(Delivery delivery, boolean first) {
        Inbox inbox = inbox(delivery, first);
        if (!runBeside(() -> handle(delivery, inbox))) {
            refuse(delivery, inbox);
        }
    }

    /** False if too many messages are already handled out of order, or the node stops. */
    private boolean runBeside(Runnable task) {
        if (beside.incrementAndGet() <= MessagingParts.MAX_BESIDE) {
            try {
                besides.execute(() -> {
                    try {
                        task.run();
                    } finally {
                        beside.decrementAndGet();
                    }
                });
                return true;
            } catch (RejectedExecutionException e) {
                // The node stops.
            }
        }
        beside.decrementAndGet();
        return false;
    }

    /**
     * If all handler threads are blocked on replies, gives an extra thread to a conversation that other handlers wait
     * for, because it may be the one that blocks them all. On the loop, after each input.
     */
    void relieve() {
        boolean possible =
                awaitedInboxes > 0 && !ready.isEmpty() && !relieving && beside.get() < MessagingParts.MAX_BESIDE;
        if (!possible || !allWait()) {
            return;
        }
        Inbox next = ready.poll(inbox -> inbox.awaited);
        if (next == null) {
            return;
        }
        relieving = true;
        // It keeps that thread: nothing would give it another one.
        if (runBeside(() -> run(next, Long.MAX_VALUE))) {
            spare.incrementAndGet();
        } else {
            relieving = false;
            ready.add(next);
        }
    }

    private boolean allWait() {
        int waiting = 0;
        for (Inbox inbox : open.values()) {
            Delivery current = inbox.current;
            if (current != null) {
                if (!current.waits()) {
                    return false;
                }
                waiting++;
            }
        }
        return waiting >= threads;
    }

    private void runNext() {
        Inbox next = next();
        if (next != null) {
            run(next, loop.now() + SLICE_MILLIS);
        }
    }

    /** The mailbox that a task of the executor must process; null if another thread has taken it. */
    private @Nullable Inbox next() {
        Inbox next = ready.poll();
        while (next == null && !useSpare()) {
            // Another thread has taken a mailbox, and has not counted it yet.
            Thread.onSpinWait();
            next = ready.poll();
        }
        return next;
    }

    private boolean useSpare() {
        return spare.getAndUpdate(tasks -> Math.max(0, tasks - 1)) > 0;
    }

    /** Processes a mailbox, at least until that time. */
    private void run(Inbox inbox, long until) {
        try {
            inbox.run(until);
        } finally {
            relieving = false;
        }
    }

    /** Rejects a message without invoking its handler. On the loop. */
    void refuse(ExchangeOutput.Refuse refused) {
        ExchangeInput answer =
                new ExchangeInput.Failed(refused.delivery(), refused.failure(), refused.detail(), refused.error());
        ended(refused.delivery(), inbox(refused.delivery(), refused.first()), answer);
    }

    private Inbox inbox(Delivery delivery, boolean first) {
        Inbox inbox = open.computeIfAbsent(delivery.queue(), queue -> new Inbox(delivery.conversation()));
        if (first) {
            handling.add(delivery.messages());
            inbox.undone++;
        }
        return inbox;
    }

    private void refuse(Delivery delivery, Inbox inbox) {
        ExchangeInput answer =
                new ExchangeInput.Failed(delivery, MessagingFailure.REJECTED, "that node has too much to do, or stops");
        ended(delivery, inbox, answer);
    }

    /** A message or a batch is finished. */
    private void ended(Delivery delivery, Inbox inbox, @Nullable ExchangeInput answer) {
        handling.add(-delivery.left());
        if (inbox.current == delivery) {
            inbox.current = null;
        }
        boolean othersWait = delivery.end();
        post.accept(new ExchangeInput.Taken(delivery, answer));
        if (othersWait) {
            inbox.start();
        }
    }

    /** The exchange has noted that a message is finished. On the loop. */
    void taken(Delivery delivery) {
        Inbox inbox = open.get(delivery.queue());
        if (inbox != null && --inbox.undone == 0) {
            open.remove(delivery.queue());
            awaitedInboxes -= inbox.awaited ? 1 : 0;
        }
    }

    /** The messages of one conversation, or one that its handler takes out of order. */
    private final class Inbox {

        private final Object conversation;
        private final Queue<Delivery> waiting = new ConcurrentLinkedQueue<>();
        private final AtomicInteger size = new AtomicInteger();

        /** How many messages the exchange has not noted as finished. Used by the loop only. */
        private int undone;

        /** Whether other handlers wait for one of the messages, or did. Used by the loop only. */
        private boolean awaited;

        /** The message that is handled in order now. */
        private volatile @Nullable Delivery current;

        /** End of its time slice, if others wait for a thread. Used by that thread only. */
        private long turnEnds;

        Inbox(Object conversation) {
            this.conversation = conversation;
        }

        void add(Delivery delivery) {
            if (!awaited && delivery.depth() > 0) {
                awaited = true;
                awaitedInboxes++;
            }
            waiting.add(delivery);
            if (size.getAndIncrement() > 0) {
                return;
            }
            if (delivery.message().wantsReply() && undone == 1) {
                start();
            } else {
                // More may come, or nobody waits: one wake-up then serves all that the loop reads in this iteration.
                loop.execute(this::startLate);
            }
        }

        private void startLate() {
            start();
            relieve();
        }

        private void start() {
            ready.add(this);
            if (useSpare()) {
                return;
            }
            try {
                executor.execute(Inboxes.this::runNext);
            } catch (RejectedExecutionException e) {
                // Too many conversations wait for a thread. No message of this one has begun.
                Inbox refused = ready.remove(this) ? this : next();
                if (refused != null) {
                    refused.refuseAll();
                }
            }
        }

        private void refuseAll() {
            int refused = size.get();
            for (int i = 0; i < refused; i++) {
                Delivery delivery = waiting.remove();
                if (delivery.giveUp()) {
                    refuse(delivery, this);
                }
            }
            if (size.addAndGet(-refused) > 0) {
                start();
            }
        }

        private boolean isTurnOver() {
            return !ready.isEmpty() && loop.now() >= turnEnds;
        }

        private void run(long until) {
            turnEnds = until;
            int handled = 0;
            do {
                Delivery delivery = waiting.element();
                Delivery.Beginning beginning = delivery.begin();
                if (beginning == Delivery.Beginning.NOT_YET) {
                    return;
                }
                if (beginning == Delivery.Beginning.NOW) {
                    current = delivery;
                    relieving = false;
                    if (!handle(delivery, this)) {
                        return;
                    }
                }
                waiting.remove();
                handled += delivery.messages();
                if (size.decrementAndGet() == 0) {
                    return;
                }
            } while ((handled < SLICE || ready.isEmpty()) && !isTurnOver());
            start();
        }
    }

    /**
     * False if the rest of a batch is handled later: in its next time slice, or after out-of-order messages have
     * finished.
     */
    private boolean handle(Delivery delivery, Inbox inbox) {
        ExchangeInput answer = null;
        boolean finished = true;
        try {
            if (delivery.messages() > 1) {
                finished = handleEach(delivery, inbox);
            } else if (!delivery.isCancelled()) {
                answer = calls.call(delivery, delivery.message());
            }
        } finally {
            if (finished) {
                ended(delivery, inbox, answer);
            }
        }
        return finished;
    }

    private boolean handleEach(Delivery run, Inbox inbox) {
        for (boolean over = false; run.left() > 0 && !run.isCancelled(); over = inbox.isTurnOver()) {
            // Before another thread may go on with it.
            inbox.current = null;
            if (over) {
                run.pause();
                inbox.start();
                return false;
            }
            if (!run.goesOn()) {
                return false;
            }
            inbox.current = run;
            callNext(run);
            handling.decrement();
        }
        return true;
    }

    /** A message for which there is no memory is lost, as if its handler had failed. */
    private void callNext(Delivery run) {
        try {
            Message next = run.next();
            if (next != null) {
                calls.call(run, next);
            }
        } catch (OutOfMemoryError e) {
            HandlerCalls.failed(run, e, Level.WARN);
        }
    }
}
