package io.barrel.p2p.internal.runtime.access;

import io.barrel.p2p.event.KeyRotated;
import io.barrel.p2p.security.KeyRotation;
import io.barrel.p2p.security.RotationResult;
import java.util.function.Consumer;

/** Decorates a key rotation: activates a changed certificate, and publishes an event. */
public final class NotifyingKeyRotation implements KeyRotation {

    private final KeyRotation keys;
    private final Runnable certificateChanged;
    private final Consumer<KeyRotated> events;

    /** Rotates those keys. A changed certificate is in use before its event is published. */
    public NotifyingKeyRotation(KeyRotation keys, Runnable certificateChanged, Consumer<KeyRotated> events) {
        this.keys = keys;
        this.certificateChanged = certificateChanged;
        this.events = events;
    }

    @Override
    public RotationResult rotateIdentity() {
        return publish(KeyRotated.Kind.IDENTITY, keys.rotateIdentity());
    }

    @Override
    public RotationResult rotateCertificate() {
        return activate(keys.rotateCertificate());
    }

    @Override
    public RotationResult rollbackIdentity() {
        return publish(KeyRotated.Kind.IDENTITY, keys.rollbackIdentity());
    }

    @Override
    public RotationResult rollbackCertificate() {
        return activate(keys.rollbackCertificate());
    }

    private RotationResult activate(RotationResult result) {
        certificateChanged.run();
        return publish(KeyRotated.Kind.CERTIFICATE, result);
    }

    private RotationResult publish(KeyRotated.Kind kind, RotationResult result) {
        events.accept(new KeyRotated(kind, result.fingerprint()));
        return result;
    }
}
