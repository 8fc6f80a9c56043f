package io.barrel.p2p.internal.state.service;

import io.barrel.p2p.internal.base.framing.Bounds;
import io.barrel.p2p.internal.base.framing.Protobufs;
import io.barrel.p2p.internal.base.framing.SessionCodec;
import io.barrel.p2p.internal.base.proto.ServiceProto;
import io.barrel.p2p.internal.protocol.replica.OwnedEntry;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.service.ServiceRegistry;
import io.barrel.p2p.wire.MalformedInputException;
import java.util.Map;
import java.util.TreeMap;

/** Services as entries of a replica, see {@link OwnedEntry}. Stateless; any thread. */
final class ServiceCodec {

    private ServiceCodec() {}

    /** The value of the entry of a service that is offered. */
    static ByteString value(Map<String, String> metadata, long since) {
        ServiceProto.ServiceValue.Builder to =
                ServiceProto.ServiceValue.newBuilder().setSince(since);
        // Sorted, because equal entries must have equal bytes.
        to.addAllMetadata(SessionCodec.toPairs(new TreeMap<>(metadata)));
        return to.build().toByteString();
    }

    /**
     * Decodes the entry of a service.
     *
     * @throws MalformedInputException if the entry is not a service, or a bound is exceeded
     */
    static ServiceEntry read(OwnedEntry entry) {
        if (!ServiceNames.isName(entry.name())) {
            throw new MalformedInputException("this is not a name of a service");
        }
        ByteString value = entry.value();
        ServiceProto.ServiceValue from = value == null ? ServiceProto.ServiceValue.getDefaultInstance() : parse(value);
        Map<String, String> metadata = SessionCodec.toMap(from.getMetadataList());
        Bounds.atMost("bytes of a service's metadata", Bounds.bytes(metadata), ServiceRegistry.MAX_METADATA);
        long since = from.getSince();
        return new ServiceEntry(
                entry.name(), entry.owner(), entry.incarnation(), entry.timestamp(), value != null, metadata, since);
    }

    private static ServiceProto.ServiceValue parse(ByteString value) {
        return Protobufs.parse("a service", () -> ServiceProto.ServiceValue.parseFrom(value));
    }
}
