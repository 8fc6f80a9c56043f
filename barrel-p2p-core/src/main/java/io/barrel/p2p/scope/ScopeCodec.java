package io.barrel.p2p.scope;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.proto.ScopeProto.ScopeValue;
import org.jspecify.annotations.Nullable;

/** Writes a {@link Scope} into replicated entries, and reads it. Stateless; any thread. */
public final class ScopeCodec {

    private ScopeCodec() {}

    /** The bytes of a scope; none for {@link Scope#NONE}. */
    public static ByteString encode(Scope scope) {
        return ScopeValue.newBuilder()
                .setApplication(scope.application().orElse(""))
                .setName(scope.name().orElse(""))
                .build()
                .toByteString();
    }

    /**
     * Reads what {@link #encode} wrote.
     *
     * @throws MalformedInputException if it is not a valid scope
     */
    public static Scope decode(ByteString bytes) {
        if (bytes.isEmpty()) {
            return Scope.NONE;
        }
        try {
            ScopeValue value = ScopeValue.parseFrom(bytes);
            return Scope.of(checked(value.getApplication()), checked(value.getName()));
        } catch (InvalidProtocolBufferException e) {
            throw new MalformedInputException("not a scope: " + e.getMessage(), e);
        }
    }

    private static @Nullable String checked(String text) {
        if (!text.isEmpty() && !Scope.isValid(text)) {
            throw new MalformedInputException(
                    "a name in a scope has at most " + Scope.MAX_NAME + " characters, and no control characters");
        }
        return text.isEmpty() ? null : text;
    }
}
