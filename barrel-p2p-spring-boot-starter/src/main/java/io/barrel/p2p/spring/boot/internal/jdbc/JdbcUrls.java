package io.barrel.p2p.spring.boot.internal.jdbc;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the URLs of the supported databases. {@link java.net.URI} cannot, because they may list several hosts. */
final class JdbcUrls {

    /** What follows the slashes and the credentials. H2's embedded databases have a path there. */
    private static final Pattern HOSTS = Pattern.compile("jdbc:(?!h2:(?!tcp|ssl))[\\w:+-]+://(?:[^/?;]*@)?([^/?;]+)");

    /** MySQL's forms {@code address=(host=a)(port=1)} and {@code (host=a,port=1)}. */
    private static final Pattern HOST_KEY = Pattern.compile("(?i)\\bhost=([^,)]+)");

    private JdbcUrls() {}

    /** The hosts in a URL, without ports; none for an embedded database or the driver's default, which is localhost. */
    static List<String> hosts(String url) {
        Matcher hosts = HOSTS.matcher(url);
        if (!hosts.lookingAt()) {
            return List.of();
        }
        Stream<String> listed = hosts.group(1).contains("=")
                ? HOST_KEY.matcher(hosts.group(1)).results().map(key -> key.group(1))
                : Stream.of(hosts.group(1).split(",")).map(host -> host.replaceFirst(":\\d+$", ""));
        return listed.map(String::strip).filter(host -> !host.isEmpty()).toList();
    }
}
