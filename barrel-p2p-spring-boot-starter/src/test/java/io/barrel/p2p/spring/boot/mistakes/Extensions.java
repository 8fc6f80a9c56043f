package io.barrel.p2p.spring.boot.mistakes;

import io.barrel.p2p.discovery.Contact;
import io.barrel.p2p.discovery.DiscoveryBackend;
import io.barrel.p2p.leader.LeaseArbiter;
import io.barrel.p2p.leader.LeaseRequest;
import io.barrel.p2p.security.AdmissionPolicy;
import io.barrel.p2p.spring.boot.schedule.P2pTaskObservationContext;
import io.barrel.p2p.transport.DatagramRelay;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.springframework.context.annotation.Bean;

/** The beans with which the host extends its node and Micrometer. Each calls the trial of its place. */
class Extensions {

    static final String BACKEND = "inventory";
    static final String REQUEST_DURATION = "barrel.p2p.request.duration";

    @Bean
    AdmissionPolicy admissionPolicy() {
        return candidate -> {
            Trial.callAt(Place.ADMISSION_POLICY, candidate.node().name());
            return true;
        };
    }

    @Bean
    DatagramRelay relay() {
        return (node, address) -> {
            Trial.callAt(Place.DATAGRAM_RELAY, node.name());
            return Optional.empty();
        };
    }

    @Bean
    DiscoveryBackend ownBackend() {
        return new DiscoveryBackend() {
            @Override
            public String name() {
                return BACKEND;
            }

            @Override
            public List<Contact> contacts() {
                Trial.callAt(Place.DISCOVERY_BACKEND);
                return List.of();
            }
        };
    }

    @Bean
    LeaseArbiter arbiter() {
        return new LeaseArbiter() {
            @Override
            public CompletionStage<OptionalLong> acquire(LeaseRequest request, long minimumTerm) {
                Trial.callAt(Place.LEASE_ARBITER, request.name());
                return CompletableFuture.completedFuture(OptionalLong.of(minimumTerm + 1));
            }

            @Override
            public CompletionStage<Boolean> renew(LeaseRequest request) {
                return CompletableFuture.completedFuture(true);
            }

            @Override
            public CompletionStage<Void> release(LeaseRequest request) {
                return CompletableFuture.completedFuture(null);
            }
        };
    }

    @Bean
    static MeterFilter meterFilter() {
        return new MeterFilter() {
            @Override
            public Meter.Id map(Meter.Id id) {
                if (id.getName().equals(REQUEST_DURATION)) {
                    Trial.callAt(Place.METER_FILTER);
                }
                return id;
            }
        };
    }

    @Bean
    ObservationHandler<Observation.Context> observationHandler() {
        return new ObservationHandler<>() {
            @Override
            public boolean supportsContext(Observation.Context context) {
                return true;
            }

            @Override
            public void onStart(Observation.Context context) {
                callIf(context, "request", Place.START_OF_OBSERVED_REQUEST);
                callIf(context, "handle", Place.START_OF_OBSERVED_HANDLER);
                callIf(context, "listen", Place.START_OF_OBSERVED_LISTENER);
                if (context instanceof P2pTaskObservationContext task) {
                    Trial.callAt(
                            Place.START_OF_OBSERVED_REMINDER,
                            task.getOccurrence().job());
                }
            }

            @Override
            public void onStop(Observation.Context context) {
                callIf(context, "request", Place.STOP_OF_OBSERVED_REQUEST);
                callIf(context, "handle", Place.STOP_OF_OBSERVED_HANDLER);
            }
        };
    }

    private static void callIf(Observation.Context context, String verb, Place place) {
        if ((verb + " " + Shop.OBSERVED).equals(context.getContextualName())) {
            Trial.callAt(place);
        }
    }
}
