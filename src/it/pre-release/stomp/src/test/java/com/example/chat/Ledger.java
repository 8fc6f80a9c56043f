package com.example.chat;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** What the instances acknowledged and what the clients received. Messages are numbered before they are sent. */
final class Ledger {

    /** What became of one acknowledged message for one client. */
    enum Outcome {
        DELIVERED,
        DOUBLED,
        LOST_WHILE_SUBSCRIBED,
        /** Sent after the SIGTERM of the client's instance, and before the client saw its connection close. */
        MISSED_WHILE_CLOSING,
        MISSED_WHILE_DISCONNECTED
    }

    /** One subscription of a client. Its times are numbers of messages. */
    static final class Subscription {
        final Map<Integer, Integer> copies = new ConcurrentHashMap<>();
        volatile int confirmed = Integer.MAX_VALUE;
        volatile int closing = Integer.MAX_VALUE;
        volatile int closed = Integer.MAX_VALUE;

        void receive(Frame frame) {
            if (frame.command().equals("MESSAGE")) {
                copies.merge(Integer.valueOf(frame.body()), 1, Integer::sum);
            }
        }
    }

    final AtomicInteger next = new AtomicInteger();
    final Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();
    private final Map<String, List<Subscription>> clients = new ConcurrentHashMap<>();

    Subscription open(String client) {
        Subscription subscription = new Subscription();
        clients.computeIfAbsent(client, name -> new CopyOnWriteArrayList<>()).add(subscription);
        return subscription;
    }

    /** Counts the outcomes of the messages before that number. */
    Map<Outcome, Integer> count(int before) {
        Map<Outcome, Integer> counts = new EnumMap<>(Outcome.class);
        for (int message : acknowledged) {
            if (message < before) {
                clients.values().forEach(client -> counts.merge(outcome(message, client), 1, Integer::sum));
            }
        }
        return counts;
    }

    private static Outcome outcome(int message, List<Subscription> subscriptions) {
        int copies = 0;
        Outcome absence = Outcome.MISSED_WHILE_DISCONNECTED;
        for (Subscription subscription : subscriptions) {
            copies += subscription.copies.getOrDefault(message, 0);
            if (subscription.confirmed <= message && message < subscription.closed) {
                absence = message < subscription.closing ? Outcome.LOST_WHILE_SUBSCRIBED : Outcome.MISSED_WHILE_CLOSING;
            }
        }
        return switch (copies) {
            case 0 -> absence;
            case 1 -> Outcome.DELIVERED;
            default -> Outcome.DOUBLED;
        };
    }
}
