package io.barrel.p2p.membership;

/** A join did not produce a neighbour; the message names the contact and the reason. */
public final class JoinException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public JoinException(String message) {
        super(message);
    }
}
