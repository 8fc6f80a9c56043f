package io.barrel.p2p.internal.io.discovery;

import io.barrel.p2p.wire.MalformedInputException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Hashtable;
import java.util.List;
import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.NamingEnumeration;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.DirContext;
import javax.naming.directory.InitialDirContext;

/**
 * Asks for SRV records through the JDK's DNS provider for JNDI (module {@code jdk.naming.dns}), which uses the host's
 * DNS servers and has no cache. Names are looked up as they are: no search domain is appended. A server has about 3.5 s
 * to answer.
 */
final class SrvLookup {

    /** The host's own DNS servers. */
    static final String HOST_SERVERS = "dns:";

    private static final String MODULE = "jdk.naming.dns";
    private static final String FACTORY = "com.sun.jndi.dns.DnsContextFactory";
    private static final String FIRST_TIMEOUT_MILLIS = "500";
    private static final String TRIES = "3";
    private static final int MAX_RECORDS = 1_024;

    private final String providerUrl;

    /** A look-up at {@link #HOST_SERVERS} or at a server such as {@code dns://127.0.0.1:53}. */
    SrvLookup(String providerUrl) {
        this.providerUrl = providerUrl;
    }

    /**
     * The SRV records of a name, in no order.
     *
     * @throws IOException naming the name, if there are none or no server answers
     */
    List<SrvRecord> records(String name) throws IOException {
        if (ModuleLayer.boot().findModule(MODULE).isEmpty()) {
            throw new IOException(
                    "DNS name '" + name + "' cannot be looked up for SRV records: this Java runtime lacks the module "
                            + MODULE + "; add it to --add-modules of jlink");
        }
        return new Jndi().records(name);
    }

    /** A class of its own, so that nodes without SRV names need no {@code java.naming}. */
    private final class Jndi {

        List<SrvRecord> records(String name) throws IOException {
            try {
                return query(name);
            } catch (NameNotFoundException e) {
                throw new IOException("DNS name '" + name + "' has no SRV records: no such name", e);
            } catch (NamingException e) {
                throw new IOException(
                        "DNS name '" + name + "' could not be looked up for SRV records: " + e.getMessage(), e);
            } catch (MalformedInputException e) {
                throw new IOException("DNS name '" + name + "' has a bad SRV record: " + e.getMessage(), e);
            }
        }

        // The DNS provider returns text, never objects: nothing is deserialised.
        @SuppressWarnings("BanJNDI")
        private List<SrvRecord> query(String name) throws IOException, NamingException {
            DirContext context = new InitialDirContext(environment());
            try {
                Attribute attribute =
                        context.getAttributes(name, new String[] {"SRV"}).get("SRV");
                if (attribute == null) {
                    throw new IOException("DNS name '" + name + "' has no SRV records");
                }
                return parse(attribute);
            } finally {
                context.close();
            }
        }

        private static List<SrvRecord> parse(Attribute attribute) throws NamingException {
            List<SrvRecord> records = new ArrayList<>();
            NamingEnumeration<?> values = attribute.getAll();
            while (values.hasMore() && records.size() < MAX_RECORDS) {
                records.add(SrvRecord.parse(String.valueOf(values.next())));
            }
            return records;
        }

        // JNDI takes a Hashtable.
        @SuppressWarnings("JdkObsolete")
        private Hashtable<String, String> environment() {
            Hashtable<String, String> environment = new Hashtable<>();
            environment.put(Context.INITIAL_CONTEXT_FACTORY, FACTORY);
            environment.put(Context.PROVIDER_URL, providerUrl);
            environment.put("com.sun.jndi.dns.timeout.initial", FIRST_TIMEOUT_MILLIS);
            environment.put("com.sun.jndi.dns.timeout.retries", TRIES);
            return environment;
        }
    }
}
