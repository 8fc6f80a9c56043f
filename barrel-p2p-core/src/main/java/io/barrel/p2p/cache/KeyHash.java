package io.barrel.p2p.cache;

import com.dynatrace.hash4j.hashing.HashValue128;
import com.dynatrace.hash4j.hashing.Hashing;
import io.barrel.p2p.internal.base.InternalApi;
import io.barrel.p2p.wire.MalformedInputException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * The hash of a key, which nodes send each other in place of the key: XXH3 with 128 bits and seed 0. If two keys have
 * the same hash, both are evicted together. Immutable.
 *
 * @param high the first 8 bytes
 * @param low the last 8 bytes
 */
public record KeyHash(long high, long low) {

    private static final HexFormat HEX = HexFormat.of();
    private static final int DIGITS = 16;

    /**
     * The hash of a key.
     *
     * @param key its text, which must be the same on all nodes
     */
    public static KeyHash of(String key) {
        HashValue128 hash = Hashing.xxh3_128().hashBytesTo128Bits(key.getBytes(StandardCharsets.UTF_8));
        return new KeyHash(hash.getMostSignificantBits(), hash.getLeastSignificantBits());
    }

    /**
     * Reads what {@link #toString} wrote.
     *
     * @hidden
     */
    @InternalApi
    public static KeyHash parse(String text) {
        if (text.length() != 2 * DIGITS) {
            throw new MalformedInputException("the hash of a key has 32 digits, this one " + text.length());
        }
        try {
            return new KeyHash(
                    HexFormat.fromHexDigitsToLong(text, 0, DIGITS),
                    HexFormat.fromHexDigitsToLong(text, DIGITS, 2 * DIGITS));
        } catch (IllegalArgumentException e) {
            throw new MalformedInputException("the hash of a key is hexadecimal", e);
        }
    }

    /** 32 hexadecimal digits. */
    @Override
    public String toString() {
        return HEX.toHexDigits(high) + HEX.toHexDigits(low);
    }
}
