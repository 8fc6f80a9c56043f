package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.benchmarks.raw.Certificate;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * The certificate that all processes of a run have and trust, as a key store and a trust store in one file.
 *
 * @param file a PKCS #12 file
 */
record Keys(Path file) {

    static final String PASSWORD = "benchmarks";

    private static final String TYPE = "PKCS12";

    /** Those in a directory. */
    static Keys in(Path directory) {
        return new Keys(directory.resolve("keys.p12"));
    }

    /** Writes new ones. */
    void create() throws IOException, GeneralSecurityException {
        Certificate certificate = Certificate.fresh();
        KeyStore store = KeyStore.getInstance(TYPE);
        store.load(null, null);
        store.setKeyEntry("own", certificate.key(), PASSWORD.toCharArray(), new java.security.cert.Certificate[] {
            certificate.x509()
        });
        store.setCertificateEntry("trusted", certificate.x509());
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, PASSWORD.toCharArray());
        }
        Files.writeString(
                pem(),
                block("CERTIFICATE", certificate.x509().getEncoded())
                        + block("PRIVATE KEY", certificate.key().getEncoded()));
    }

    /** The certificate and its key for programs that are not written in Java. */
    Path pem() {
        return file.resolveSibling("keys.pem");
    }

    private static String block(String type, byte[] content) {
        String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
        return "-----BEGIN " + type + "-----\n" + lines + "\n-----END " + type + "-----\n";
    }

    KeyManagerFactory own() throws IOException, GeneralSecurityException {
        KeyManagerFactory own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        own.init(load(), PASSWORD.toCharArray());
        return own;
    }

    TrustManagerFactory trusted() throws IOException, GeneralSecurityException {
        TrustManagerFactory trusted = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trusted.init(load());
        return trusted;
    }

    SSLContext context() throws IOException, GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLSv1.3");
        context.init(own().getKeyManagers(), trusted().getTrustManagers(), null);
        return context;
    }

    private KeyStore load() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(TYPE);
        try (InputStream in = Files.newInputStream(file)) {
            store.load(in, PASSWORD.toCharArray());
        }
        return store;
    }
}
