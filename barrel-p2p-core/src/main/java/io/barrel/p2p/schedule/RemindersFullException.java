package io.barrel.p2p.schedule;

/** A reminder was not scheduled because the cluster has as many as it may, or because maps and reminders take their share of the heap. Nothing changed. */
public final class RemindersFullException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    RemindersFullException(String message) {
        super(message);
    }
}
