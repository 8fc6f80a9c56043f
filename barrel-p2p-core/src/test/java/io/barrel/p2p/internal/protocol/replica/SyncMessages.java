package io.barrel.p2p.internal.protocol.replica;

/** Reads the messages of anti-entropy. */
public final class SyncMessages {

    private SyncMessages() {}

    /** How many entries a message contains. */
    public static int entryCount(ReplicaMessage message) {
        if (message instanceof ReplicaMessage.Push push) {
            return push.entries().size();
        }
        return message instanceof ReplicaMessage.Entries entries
                ? entries.entries().size()
                : 0;
    }
}
