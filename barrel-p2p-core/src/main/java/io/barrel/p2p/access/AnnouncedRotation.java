package io.barrel.p2p.access;

import io.barrel.p2p.event.KeyRotated;
import io.barrel.p2p.security.KeyRotation;
import io.barrel.p2p.security.RotationResult;
import java.util.function.Consumer;

/** Decorates a key rotation: activates a changed certificate, and publishes an event. */
public final class AnnouncedRotation implements KeyRotation {

    private final KeyRotation keys;
    private final Runnable certificateChanged;
    private final Consumer<KeyRotated> events;

    /** Rotates those keys. A changed certificate is in use before its event is published. */
    public AnnouncedRotation(KeyRotation keys, Runnable certificateChanged, Consumer<KeyRotated> events) {
        this.keys = keys;
        this.certificateChanged = certificateChanged;
        this.events = events;
    }

    @Override
    public RotationResult rotateIdentity() {
        return announced(KeyRotated.Kind.IDENTITY, keys.rotateIdentity());
    }

    @Override
    public RotationResult rotateCertificate() {
        return inForce(keys.rotateCertificate());
    }

    @Override
    public RotationResult rollbackIdentity() {
        return announced(KeyRotated.Kind.IDENTITY, keys.rollbackIdentity());
    }

    @Override
    public RotationResult rollbackCertificate() {
        return inForce(keys.rollbackCertificate());
    }

    private RotationResult inForce(RotationResult result) {
        certificateChanged.run();
        return announced(KeyRotated.Kind.CERTIFICATE, result);
    }

    private RotationResult announced(KeyRotated.Kind kind, RotationResult result) {
        events.accept(new KeyRotated(kind, result.fingerprint()));
        return result;
    }
}
