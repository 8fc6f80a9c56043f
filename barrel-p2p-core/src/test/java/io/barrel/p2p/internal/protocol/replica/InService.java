package io.barrel.p2p.internal.protocol.replica;

/** A node that waits for nobody, and has no record of members. */
public enum InService implements StartPort {
    INSTANCE;

    @Override
    public boolean mustWait() {
        return false;
    }

    @Override
    public boolean isProvisional() {
        return false;
    }

    @Override
    public boolean awaitsReadyPods() {
        return false;
    }

    @Override
    public boolean hasAllMembers() {
        return false;
    }

    @Override
    public boolean hasLostMembers() {
        return false;
    }

    @Override
    public LastMembers lastMembers() {
        return LastMembers.UNKNOWN;
    }

    @Override
    public void onLastMembers(LastMembers members) {}

    @Override
    public void onProgress() {}
}
