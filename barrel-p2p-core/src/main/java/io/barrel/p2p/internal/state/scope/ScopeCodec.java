package io.barrel.p2p.internal.state.scope;

import com.dynatrace.hash4j.hashing.Hashing;
import io.barrel.p2p.internal.base.framing.Protobufs;
import io.barrel.p2p.internal.base.proto.ScopeProto.ScopeValue;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.MalformedInputException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Writes a {@link Scope} into replicated entries, and reads it. Stateless; any thread. */
public final class ScopeCodec {

    /** The length of a {@link #tag}. */
    public static final int TAG_LENGTH = 16;

    private ScopeCodec() {}

    /** Stands for the name of a scope in keys, which have no space for it: its XXH3 in hex. Empty without a scope. */
    public static String tag(Scope scope) {
        return scope.name()
                .map(name -> Hashing.xxh3_64().hashBytesToLong(name.getBytes(StandardCharsets.UTF_8)))
                .map(hash -> HexFormat.of().toHexDigits(hash.longValue()))
                .orElse("");
    }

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
        ScopeValue value = Protobufs.parse("a scope", () -> ScopeValue.parseFrom(bytes));
        return Scope.of(checked(value.getApplication()), checked(value.getName()));
    }

    /** As {@link #decode}, for entries that release 2 accepts with any bytes there: these mean {@link Scope#NONE}. */
    public static Scope decodeOrNone(ByteString bytes) {
        try {
            return decode(bytes);
        } catch (MalformedInputException e) {
            return Scope.NONE;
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
