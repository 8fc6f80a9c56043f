package io.barrel.p2p.internal.state.job;

import io.barrel.p2p.internal.base.framing.Protobufs;
import io.barrel.p2p.internal.base.proto.ScheduleProto.ReminderValue;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.scope.ScopeCodec;
import io.barrel.p2p.internal.state.task.ScheduleCodec;
import io.barrel.p2p.scope.Scope;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads and changes single fields of a valid job entry, and keeps all others as they are. Stateless; any thread. */
final class JobScopeCodec {

    private JobScopeCodec() {}

    /** The name in the key. */
    static String name(ReplicaEntry entry) {
        return entry.key().substring(ScheduleCodec.key("").size()).toStringUtf8();
    }

    /** The scope of the writer; null if that was a node of release 2. */
    static @Nullable Scope scope(ReplicaEntry entry) {
        ReminderValue value = value(entry);
        return value.hasScope() ? ScopeCodec.decodeOrNone(value.getScope()) : null;
    }

    /** The entry under another key, as written by a node with that scope. */
    static ReplicaEntry withScope(ReplicaEntry entry, ByteString key, Scope scope) {
        return with(entry, key, value(entry).toBuilder().setScope(ScopeCodec.encode(scope)));
    }

    /** The entry, to be forgotten at that time. */
    static ReplicaEntry withExpiry(ReplicaEntry entry, long forgottenFrom) {
        return with(entry, entry.key(), value(entry).toBuilder().setForgottenFrom(forgottenFrom));
    }

    private static ReplicaEntry with(ReplicaEntry entry, ByteString key, ReminderValue.Builder value) {
        return new ReplicaEntry(key, entry.version(), value.build().toByteString());
    }

    private static ReminderValue value(ReplicaEntry entry) {
        return Protobufs.parse("a job", () -> ReminderValue.parseFrom(Objects.requireNonNull(entry.value())));
    }
}
