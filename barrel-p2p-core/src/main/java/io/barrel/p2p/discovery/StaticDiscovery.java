package io.barrel.p2p.discovery;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.internal.base.InternalApi;
import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.internal.base.text.UserText;
import io.barrel.p2p.internal.io.discovery.BoundedFile;
import io.barrel.p2p.internal.io.discovery.ContactResolver;
import io.barrel.p2p.wire.MalformedInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A fixed list of contacts, or a topology file: one contact per line in the forms of {@link ContactSpec}, empty lines
 * and lines that begin with {@code #} are ignored, and so is text after a blank and {@code #}. The file is UTF-8,
 * with or without a byte order mark, and is read again at each look-up. Announces nothing.
 *
 * <p>Blocks on the file and on DNS names among the contacts; one thread at a time, as every backend.
 */
public final class StaticDiscovery extends GradualDiscovery {

    private static final Logger LOG = LoggerFactory.getLogger(StaticDiscovery.class);
    private static final int MAX_BYTES = 64 << 10;
    private static final int MAX_LINES = 1_024;

    private final List<ContactSpec> contacts;
    private final @Nullable Path topology;
    private final int defaultPort;
    private final ContactResolver resolver;
    private Set<String> warned = Set.of();

    /** The contacts that need DNS. The look-up writes the list, and any thread reads it. */
    private volatile List<ContactSpec> names = List.of();

    private volatile @Nullable Contact first;

    /** A backend for those contacts. */
    public StaticDiscovery(List<? extends ContactSpec> contacts) {
        this(contacts, null, 0, ContactResolver.ofThisHost());
    }

    /**
     * A backend for the contacts in a file.
     *
     * @param topology at most 64 KiB and 1,024 lines
     * @param defaultPort as for {@link ContactSpec#parse}
     * @throws InvalidConfigurationException if the file exists already and is not UTF-8: without its seed nodes, the
     *     node would start a cluster of its own
     */
    public StaticDiscovery(Path topology, int defaultPort) {
        this(List.of(), topology, defaultPort, ContactResolver.ofThisHost());
        try {
            lines(topology);
        } catch (IOException e) {
            if (e.getCause() instanceof MalformedInputException notUtf8) {
                throw new InvalidConfigurationException(
                        "discovery.static.file", topology, "cannot be read: " + notUtf8.getMessage(), e);
            }
            LOG.debug("The topology file cannot be read yet", e);
        }
    }

    StaticDiscovery(
            List<? extends ContactSpec> contacts, @Nullable Path topology, int defaultPort, ContactResolver resolver) {
        this.contacts = List.copyOf(contacts);
        this.topology = topology;
        this.defaultPort = defaultPort;
        this.resolver = resolver;
    }

    @Override
    public String name() {
        return "static";
    }

    /**
     * The contacts in the order written. A bad line is logged with its number, once, and ignored; so is a DNS name that
     * does not resolve.
     *
     * @throws IOException if the file cannot be read, is too large or is not UTF-8, or if a DNS failure leaves no
     *     contact
     */
    @Override
    public List<Contact> contacts() throws IOException {
        return resolver.resolve(specs());
    }

    /**
     * Not API.
     *
     * @hidden
     */
    @Override
    @InternalApi
    public void report(Consumer<Contact> found) throws IOException {
        List<ContactSpec> all = List.of();
        try {
            all = specs();
        } finally {
            // One write, because other threads call hasDnsNames while the file is read.
            names = all.stream().filter(ContactSpec.Dns.class::isInstance).toList();
        }
        first = all.isEmpty() || all.get(0) instanceof ContactSpec.Dns
                ? null
                : resolver.resolve(all.subList(0, 1)).get(0);
        resolver.resolve(
                all.stream().filter(spec -> !(spec instanceof ContactSpec.Dns)).toList(), found);
    }

    /**
     * Not API.
     *
     * @hidden
     */
    @Override
    @InternalApi
    public void resolve(Consumer<Contact> found) throws IOException {
        resolver.resolve(names, found);
    }

    /**
     * Whether the last look-up had to ask DNS for contacts.
     *
     * @hidden
     */
    @InternalApi
    public boolean hasDnsNames() {
        return !names.isEmpty();
    }

    /**
     * The contact that the last look-up found first in the list; empty if that is a DNS name.
     *
     * @hidden
     */
    @InternalApi
    public Optional<Contact> first() {
        return Optional.ofNullable(first);
    }

    /**
     * The contacts as they are written.
     *
     * @hidden
     */
    @InternalApi
    public List<ContactSpec> specs() throws IOException {
        List<ContactSpec> specs = new ArrayList<>(contacts);
        if (topology != null) {
            specs.addAll(parse(topology, lines(topology)));
        }
        return specs;
    }

    private static List<String> lines(Path file) throws IOException {
        BasicFileAttributes attributes;
        try {
            attributes = Files.readAttributes(file, BasicFileAttributes.class);
        } catch (NoSuchFileException e) {
            throw new NoSuchFileException(file.toString(), null, "there is no topology file");
        }
        if (!attributes.isRegularFile()) {
            throw new IOException("topology file " + file + " is not a regular file");
        }
        List<String> lines =
                BoundedFile.read(file, MAX_BYTES).lines().limit(MAX_LINES + 1).toList();
        if (lines.size() > MAX_LINES) {
            throw new IOException("topology file " + file + " has more than " + MAX_LINES + " lines");
        }
        return lines;
    }

    private List<ContactSpec> parse(Path file, List<String> lines) {
        List<ContactSpec> specs = new ArrayList<>();
        Set<String> bad = new HashSet<>();
        for (int i = 0; i < lines.size(); i++) {
            String text = withoutComment(lines.get(i));
            if (text.isEmpty()) {
                continue;
            }
            try {
                specs.add(ContactSpec.parse(text, defaultPort));
            } catch (MalformedInputException e) {
                bad.add(warn(file, i + 1, e));
            }
        }
        warned = bad;
        return specs;
    }

    private String warn(Path file, int line, MalformedInputException problem) {
        String message =
                LogSafeText.of(file.toString()) + ":" + line + ": " + problem.getMessage() + "; this line is ignored";
        if (!warned.contains(message)) {
            LOG.atWarn().addKeyValue("filePath", file).addKeyValue("line", line).log(message);
        }
        return message;
    }

    private static String withoutComment(String line) {
        String text = UserText.strip(line);
        int comment = text.indexOf('#');
        while (comment > 0 && !UserText.isBlank(text.codePointBefore(comment))) {
            comment = text.indexOf('#', comment + 1);
        }
        return UserText.value(comment < 0 ? text : text.substring(0, comment));
    }
}
