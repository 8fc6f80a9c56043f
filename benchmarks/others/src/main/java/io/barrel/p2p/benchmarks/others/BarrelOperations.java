package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.service.ServiceRegistry;
import io.barrel.p2p.spring.boot.listener.P2pListener;
import io.barrel.p2p.spring.boot.map.P2pMaps;
import io.barrel.p2p.spring.boot.messaging.P2pTemplate;
import io.barrel.p2p.spring.boot.service.P2pClients;
import io.barrel.p2p.spring.boot.service.P2pService;
import org.springframework.boot.builder.SpringApplicationBuilder;

/** This library through its starter. Nothing awaits the stage of a broadcast or write; a failed one counts as lost. */
final class BarrelOperations implements Operations {

    private final Pricing pricing;
    private final CachedPrices cache;
    private final P2pTemplate template;
    private final ReplicatedMap<String, Price> map;
    private final Roster roster;
    private final ServiceRegistry services;
    private final Arrivals arrivals;

    BarrelOperations(
            P2pClients clients,
            CachedPrices cache,
            P2pTemplate template,
            P2pMaps maps,
            Roster roster,
            ServiceRegistry services,
            Arrivals arrivals) {
        this.pricing = clients.client(Pricing.class, NAME);
        this.cache = cache;
        this.template = template;
        this.map = maps.map(NAME, String.class, Price.class);
        this.roster = roster;
        this.services = services;
        this.arrivals = arrivals;
        map.listen((key, price) -> arrivals.add(price));
    }

    static void configure(SpringApplicationBuilder builder, Place place) {
        node(builder, place).sources(BarrelOperations.class, CachedPrices.Caching.class);
        if (place.contacts().indexOf(place.address()) == PacedApplication.CALLEE) {
            builder.sources(PriceList.class);
        }
    }

    static SpringApplicationBuilder node(SpringApplicationBuilder builder, Place place) {
        return builder.properties(
                "spring.application.name=paced",
                "barrel.p2p.bind-address=" + place.host(),
                "barrel.p2p.advertise-address=" + place.host(),
                "barrel.p2p.listen-port=" + place.port(),
                "barrel.p2p.contact-nodes=" + String.join(",", place.addresses()),
                "barrel.p2p.cookie=" + place.directory().getFileName(),
                "barrel.p2p.data-dir=" + place.directory().resolve("data-" + place.port()));
    }

    @Override
    public boolean isConnected() {
        return roster.count(MemberStatus.ALIVE) == Middleware.BARREL.applications()
                && services.whereis(NAME).isPresent();
    }

    @Override
    public void perform(Operation operation, int number) {
        switch (operation) {
            case CALL -> arrivals.add(pricing.price(number));
            case EVICTION -> cache.evict(number);
            case BROADCAST -> template.publish(NAME, Price.numbered(number));
            case WRITE -> map.put(Integer.toString(number % KEYS), Price.numbered(number));
        }
    }

    @P2pListener(topic = NAME)
    void on(Price price) {
        arrivals.add(price);
    }

    interface Pricing {
        Price price(int number);
    }

    @P2pService(NAME)
    record PriceList(Arrivals arrivals) implements Pricing {

        @Override
        public Price price(int number) {
            Price price = Price.numbered(number);
            arrivals.add(price);
            return price;
        }
    }
}
