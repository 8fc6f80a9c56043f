package io.barrel.p2p.transport.quic;

import io.barrel.p2p.error.NodeStartException;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A release of the codec that this package is compiled for. The build of barrel-p2p-netty-quic replaces the names.
 *
 * @param version null if its jar was repackaged without the manifest
 */
record CodecRelease(@Nullable String version) {

    private static final String NAME = "netty-incubator-codec-quic";

    private static final Pattern NUMBERS = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})\\.(\\d{1,4})");

    /** The first with the fix of CVE-2026-11941. */
    private static final int[] FIXED = {4, 2, 18};

    /**
     * The one on the class path.
     *
     * @throws NodeStartException if there is none
     */
    static CodecRelease current() {
        try {
            Class<?> codec =
                    Class.forName("io.netty.incubator.codec.quic.Quic", false, CodecRelease.class.getClassLoader());
            return new CodecRelease(codec.getPackage().getImplementationVersion());
        } catch (ClassNotFoundException e) {
            throw new NodeStartException(
                    NodeStartException.Kind.NATIVE_LIBRARY_MISSING,
                    "The QUIC codec is not on the class path: netty-incubator-codec-classes-quic is missing.",
                    "Add the dependency io.barrel.p2p:barrel-p2p-netty-quic, and exclude nothing from it.",
                    e);
        }
    }

    /** Whether it is known to have the fix of CVE-2026-11941, a use after free when a peer retires a connection id. */
    boolean retiresConnectionIdsSafely() {
        Matcher numbers = NUMBERS.matcher(String.valueOf(version));
        return numbers.lookingAt()
                && Arrays.compare(
                                IntStream.rangeClosed(1, 3)
                                        .map(i -> Integer.parseInt(numbers.group(i)))
                                        .toArray(),
                                FIXED)
                        >= 0;
    }

    @Override
    public String toString() {
        return version == null ? NAME : NAME + " " + version;
    }
}
