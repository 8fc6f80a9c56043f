package io.barrel.p2p.security;

import java.util.function.Consumer;

/**
 * Provides a node's TLS certificate in place of the node's own directory. The certificate is created and renewed by the
 * source, and the node uses each new one without a restart. Thread-safe.
 */
public interface CertificateSource {

    /** The certificate to use now: the newest that can be used. No other node may use it. Must not block. */
    NodeCertificate current();

    /**
     * Calls a listener with every later certificate until the registration is closed, on any thread but a node's loop.
     * One that cannot be used is not passed on; the source logs it.
     */
    Registration onChange(Consumer<NodeCertificate> listener);

    /** Where a certificate is renewed, as the end of a sentence: "the SSL bundle 'node'". Contains no secret. */
    String origin();

    /** The registration of a listener; closing it removes the listener. */
    interface Registration extends AutoCloseable {

        @Override
        void close();
    }
}
