package io.barrel.p2p.internal.base.concurrent;

import java.util.function.BooleanSupplier;

/** A place where other work may wait for a call of application code. Any thread may ask it, and it never blocks. */
public interface CallSite {

    /** What waits, the least first. */
    enum Backlog {
        NONE,
        /** Only one-way messages, for which no caller waits. */
        ONE_WAY,
        CALLS;

        /** {@link #CALLS} or {@link #NONE}. */
        public static Backlog of(boolean othersWait) {
            return othersWait ? CALLS : NONE;
        }
    }

    /** The subject of its problem: a kind and a name, such as {@code map:prices}. */
    String subject();

    /** What is called, such as {@code a listener to the map prices}. */
    String description();

    /**
     * What waits for the current call, or has timed out behind it.
     *
     * @param saturated whether tasks wait for a thread of the same executor
     */
    Backlog backlog(boolean saturated);

    /**
     * A site at which others wait if the executor is saturated, or {@code othersWait} says so.
     *
     * @param description its {@code %s}, if it has one, stands for the name
     */
    static CallSite of(String kind, String name, String description, BooleanSupplier othersWait) {
        return new CallSite() {
            @Override
            public String subject() {
                return kind + ":" + name;
            }

            @Override
            public String description() {
                return description.formatted(name);
            }

            @Override
            public Backlog backlog(boolean saturated) {
                return Backlog.of(saturated || othersWait.getAsBoolean());
            }
        };
    }
}
