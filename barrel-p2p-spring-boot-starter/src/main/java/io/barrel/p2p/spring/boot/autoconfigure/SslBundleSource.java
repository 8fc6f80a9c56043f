package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.security.CertificateSource;
import io.barrel.p2p.security.NodeCertificate;
import io.barrel.p2p.wire.MalformedInputException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ssl.NoSuchSslBundleException;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;

/**
 * Takes a node's TLS certificate from an SSL bundle: its key entry, without the chain, which peers do not check. Its
 * monitor serializes the updates, and their calls of the listeners. Any thread reads the volatile certificate.
 */
final class SslBundleSource implements CertificateSource {

    private static final String PROPERTY = "tls.ssl-bundle";

    private static final Logger logger = LoggerFactory.getLogger("io.barrel.p2p.spring.boot.security.SslBundleSource");

    private final String name;
    private final List<Consumer<NodeCertificate>> listeners = new CopyOnWriteArrayList<>();
    private volatile NodeCertificate current;
    private volatile @Nullable Problem unusable;

    private SslBundleSource(String name, NodeCertificate current) {
        this.name = name;
        this.current = current;
    }

    /**
     * Creates a source for the bundle of the given name, which follows its updates.
     *
     * @param bundles null if the application has none
     * @throws InvalidConfigurationException if there is no such bundle, or the node cannot use its key
     */
    static SslBundleSource of(String name, @Nullable SslBundles bundles) {
        if (bundles == null) {
            throw new InvalidConfigurationException(
                    PROPERTY, name, "must be the name of a bundle of spring.ssl.bundle");
        }
        try {
            SslBundle first = bundles.getBundle(name);
            SslBundleSource source = new SslBundleSource(name, certificate(first));
            bundles.addBundleUpdateHandler(name, source::updated);
            source.catchUp(bundles, first);
            return source;
        } catch (NoSuchSslBundleException e) {
            throw new InvalidConfigurationException(
                    PROPERTY, name, "must be the name of a bundle of spring.ssl.bundle", e);
        } catch (MalformedInputException e) {
            throw new InvalidConfigurationException(
                    PROPERTY, name, "has no certificate that this node can use: " + e.getMessage(), e);
        }
    }

    /** Takes an update that came before the handler was added. */
    private synchronized void catchUp(SslBundles bundles, SslBundle first) {
        SslBundle latest = bundles.getBundle(name);
        if (!latest.equals(first)) {
            updated(latest);
        }
    }

    private synchronized void updated(SslBundle bundle) {
        NodeCertificate next;
        try {
            next = certificate(bundle);
        } catch (MalformedInputException e) {
            logger.atError()
                    .addKeyValue("bundle", name)
                    .log(
                            "The SSL bundle '{}' was updated, but has no certificate that this node can use ({}); the"
                                    + " previous one stays in use",
                            name,
                            e.getMessage());
            String cause = "The update of " + origin() + " is unusable: " + e.getMessage() + ".";
            unusable = ProblemCode.CONFIGURATION_IGNORED.warning("certificate", cause, "Replace it before a restart.");
            return;
        }
        unusable = null;
        current = next;
        listeners.forEach(listener -> listener.accept(next));
    }

    Stream<Problem> problems() {
        return Stream.ofNullable(unusable).map(Problem::alreadyLogged);
    }

    /** @throws MalformedInputException if there is no usable certificate; its message contains no secret */
    private static NodeCertificate certificate(SslBundle bundle) {
        KeyStore keys = bundle.getStores().getKeyStore();
        if (keys == null) {
            throw new MalformedInputException("it has no key store");
        }
        try {
            bundle.getKey().assertContainsAlias(keys);
            String alias = alias(bundle, keys);
            String password = bundle.getKey().getPassword();
            if (password == null) {
                password = bundle.getStores().getKeyStorePassword();
            }
            if (keys.getKey(alias, password == null ? null : password.toCharArray()) instanceof PrivateKey key
                    && keys.getCertificate(alias) instanceof X509Certificate x509) {
                return NodeCertificate.of(key, x509);
            }
            throw new MalformedInputException(
                    "its entry '" + alias + "' is not a private key with an X.509 certificate");
        } catch (GeneralSecurityException | IllegalStateException e) {
            throw new MalformedInputException("its key cannot be read: " + e.getMessage(), e);
        }
    }

    private static String alias(SslBundle bundle, KeyStore keys) throws GeneralSecurityException {
        String named = bundle.getKey().getAlias();
        if (named != null) {
            return named;
        }
        List<String> entries = new ArrayList<>();
        for (String alias : Collections.list(keys.aliases())) {
            if (keys.isKeyEntry(alias)) {
                entries.add(alias);
            }
        }
        if (entries.size() != 1) {
            throw new MalformedInputException(
                    "its key store has " + entries.size() + " keys: choose one by setting the key's alias");
        }
        return entries.get(0);
    }

    @Override
    public NodeCertificate current() {
        return current;
    }

    @Override
    public Registration onChange(Consumer<NodeCertificate> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    @Override
    public String origin() {
        return "the SSL bundle '" + name + "'";
    }

    @Override
    public String toString() {
        return "SslBundleSource[" + name + "]";
    }
}
