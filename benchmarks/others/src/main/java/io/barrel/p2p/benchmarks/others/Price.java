package io.barrel.p2p.benchmarks.others;

/** The payload of every {@link Operation}, with its sequence number. */
record Price(int number, String item, int cents) {

    static Price numbered(int number) {
        return new Price(number, "tea", 250);
    }
}
