package io.barrel.p2p.benchmarks.others;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.Objects;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.io.HttpClientConnectionManager;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.client5.http.ssl.HostnameVerificationPolicy;
import org.apache.hc.client5.http.ssl.NoopHostnameVerifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.http.client.HttpComponentsClientHttpRequestFactory;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** {@link RestClient} to Tomcat, through Apache HttpClient, which Spring Boot prefers and which runs on the caller. */
@RestController
final class HttpOperations implements Operations {

    private static final String PATH = "/prices/{number}";

    private final RestClient client;
    private final Arrivals arrivals;

    HttpOperations(Place place, @Value("${server.ssl.enabled}") boolean tls, Arrivals arrivals)
            throws IOException, GeneralSecurityException {
        this.client = client(place, tls);
        this.arrivals = arrivals;
    }

    /** A client of the callee. */
    static RestClient client(Place place, boolean tls) throws IOException, GeneralSecurityException {
        // Only the certificate of this run is trusted, and it names no host.
        HttpClientConnectionManager connections = PoolingHttpClientConnectionManagerBuilder.create()
                .setTlsSocketStrategy(new DefaultClientTlsStrategy(
                        Keys.in(place.directory()).context(),
                        HostnameVerificationPolicy.CLIENT,
                        NoopHostnameVerifier.INSTANCE))
                .setMaxConnPerRoute(Pacer.THREADS)
                .build();
        return RestClient.builder()
                .requestFactory(new HttpComponentsClientHttpRequestFactory(
                        HttpClients.custom().setConnectionManager(connections).build()))
                .baseUrl((tls ? "https://" : "http://") + place.addresses().get(PacedApplication.CALLEE))
                .build();
    }

    static void configure(SpringApplicationBuilder builder, Place place, boolean tls) {
        server(builder, place, tls).sources(HttpOperations.class);
    }

    static SpringApplicationBuilder server(SpringApplicationBuilder builder, Place place, boolean tls) {
        return builder.properties(
                "server.address=" + place.host(),
                "server.port=" + place.port(),
                // By default, every hundredth call would open a connection.
                "server.tomcat.max-keep-alive-requests=-1",
                "server.ssl.enabled=" + tls,
                "server.ssl.key-store=" + Keys.in(place.directory()).file().toUri(),
                "server.ssl.key-store-password=" + Keys.PASSWORD);
    }

    @Override
    public void perform(Operation operation, int number) {
        arrivals.add(
                Objects.requireNonNull(client.get().uri(PATH, number).retrieve().body(Price.class)));
    }

    @GetMapping(PATH)
    Price price(@PathVariable int number) {
        Price price = Price.numbered(number);
        arrivals.add(price);
        return price;
    }
}
