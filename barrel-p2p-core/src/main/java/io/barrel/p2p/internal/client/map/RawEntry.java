package io.barrel.p2p.internal.client.map;

import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.util.Map;

/** An entry of a map as an operator sees it, whatever its types are. Immutable. */
public final class RawEntry {

    private final String key;
    private final ByteString value;

    RawEntry(ByteString key, ByteString value) {
        this.key = key.toStringUtf8();
        this.value = value;
    }

    /** Copies the bytes. */
    public static RawEntry of(Map.Entry<byte[], byte[]> entry) {
        return new RawEntry(ByteString.copyFrom(entry.getKey()), ByteString.copyFrom(entry.getValue()));
    }

    /** The key, in which bytes that are not UTF-8 are replacement characters. */
    public String key() {
        return key;
    }

    /** A read-only view of the node's bytes. */
    public ByteBuffer value() {
        return value.asReadOnlyByteBuffer();
    }
}
