package io.barrel.p2p.spring.boot.example;

/** The work that {@link Mailboxes} divides among the nodes. */
interface MailPoller {

    void start(int partition);

    void finish(int partition);

    void abort(int partition);
}
