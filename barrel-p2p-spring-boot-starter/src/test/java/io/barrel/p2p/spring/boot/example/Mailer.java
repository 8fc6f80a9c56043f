package io.barrel.p2p.spring.boot.example;

/** What {@link Trials} sends its mails with. */
interface Mailer {

    void send(String address, String text);
}
