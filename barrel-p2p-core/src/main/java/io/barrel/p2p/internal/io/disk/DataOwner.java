package io.barrel.p2p.internal.io.disk;

import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.wire.MalformedInputException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The cluster name and the cookie to which stored data belongs (docs/contributing/protocol.md, The owner of stored
 * data). The methods that take a directory block on the disk.
 *
 * @param cookieTags the tags of the cookie and of up to two previous ones, from the lowest bits upwards; 0 if no cookie
 *     is on record
 */
public record DataOwner(String clusterName, long cookieTags) {

    private static final String FILE = "owner";
    private static final String HEADER = "barrel-p2p owner 1";
    private static final Pattern FORMAT =
            Pattern.compile(HEADER + "\\Rcookie-tags (\\p{XDigit}{1,13})\\Rcluster-name (.+)\\n", Pattern.DOTALL);

    /** A tag is 1 to 65,536. */
    private static final int TAG_BITS = 17;

    private static final int MAX_TAGS = 3;

    /**
     * The owner that a node with these settings records. It includes previous cookies, so that a rotation can be undone
     * or corrected, but no public one, which other clusters have had too.
     */
    public static DataOwner of(String clusterName, AuthConfig auth) {
        Stream<Cookie> cookies = auth.cookie().isPublic()
                ? Stream.of(Cookie.PLACEHOLDER)
                : accepted(auth).stream().filter(cookie -> !cookie.isPublic()).limit(MAX_TAGS);
        List<Long> tags = cookies.map(cookie -> tagOf(clusterName, cookie)).toList();
        long packed = 0;
        for (int i = 0; i < tags.size(); i++) {
            packed |= tags.get(i) << (i * TAG_BITS);
        }
        return new DataOwner(clusterName, packed);
    }

    /** Whether the directory of a store has a record. */
    public static boolean isRecordedIn(Path directory) {
        return Files.exists(directory.resolve(FILE));
    }

    private static List<Cookie> accepted(AuthConfig auth) {
        return Stream.concat(Stream.of(auth.cookie()), auth.previousCookies().stream())
                .toList();
    }

    /** 16 bits of a MAC, which tell two cookies apart, and are too few to confirm a guess. Release 9 has the same. */
    private static long tagOf(String clusterName, Cookie cookie) {
        byte[] mac = cookie.newMac().doFinal(("registry " + clusterName).getBytes(StandardCharsets.UTF_8));
        return 1L + ByteBuffer.wrap(mac).getChar();
    }

    private LongStream tags() {
        return LongStream.iterate(cookieTags, rest -> rest != 0, rest -> rest >>> TAG_BITS)
                .map(rest -> rest % (1 << TAG_BITS));
    }

    private boolean hasAny(Collection<Cookie> cookies) {
        return cookies.stream().anyMatch(cookie -> tags().anyMatch(tag -> tag == tagOf(clusterName, cookie)));
    }

    /** Whether a node with these settings accepts a cookie that is on record. */
    public boolean sharesCookieWith(AuthConfig auth) {
        return hasAny(accepted(auth));
    }

    /** Whether this record has passed from the cookie of these settings to one that they do not accept. */
    public boolean hasRotatedFrom(AuthConfig auth) {
        DataOwner current = new DataOwner(clusterName, cookieTags % (1 << TAG_BITS));
        return hasAny(List.of(auth.cookie())) && !current.sharesCookieWith(auth);
    }

    /** Whether no secret is on record, so that the data passes to any cookie. */
    public boolean hasNoSecret() {
        return cookieTags == 0 || hasAny(Cookie.published());
    }

    /** How messages show this owner, such as {@code shop/3fa2}. */
    public String id() {
        return id(tags().findFirst().orElse(0));
    }

    private String id(long tag) {
        return "%s/%04x".formatted(clusterName, tag);
    }

    /** Whether a text is the {@link #id} of this owner, now or before its cookie was rotated. */
    public boolean hasId(String text) {
        return id().equals(text) || tags().mapToObj(this::id).anyMatch(text::equals);
    }

    /**
     * Reads the owner of the store in a directory; empty if none is on record.
     *
     * @throws NodeStartException if the file is damaged, or of a later version
     */
    public static Optional<DataOwner> read(Path directory) {
        Path file = directory.resolve(FILE);
        try {
            return Optional.ofNullable(DataDirectory.read(file, HEADER)).map(DataOwner::parse);
        } catch (MalformedInputException e) {
            throw DataDirectory.damaged(file, e);
        }
    }

    private static DataOwner parse(String text) {
        Matcher fields = FORMAT.matcher(text);
        if (!fields.matches()) {
            throw new MalformedInputException("expected the line '" + HEADER + "' and two more");
        }
        return new DataOwner(fields.group(2), Long.parseLong(fields.group(1), 16));
    }

    /**
     * Records this owner for the store in a directory, durably.
     *
     * @throws NodeStartException if the file cannot be written
     */
    public void write(Path directory) {
        String text = "%s\ncookie-tags %x\ncluster-name %s\n".formatted(HEADER, cookieTags, clusterName);
        SecureFiles files = new SecureFiles();
        try {
            files.createMissing(directory.toAbsolutePath());
            files.write(directory.resolve(FILE), text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw DataDirectory.notWritable(directory, e);
        }
    }
}
