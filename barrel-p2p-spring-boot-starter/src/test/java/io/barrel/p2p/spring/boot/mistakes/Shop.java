package io.barrel.p2p.spring.boot.mistakes;

import io.barrel.p2p.event.ServiceRegistered;
import io.barrel.p2p.spring.boot.listener.P2pListener;
import io.barrel.p2p.spring.boot.messaging.P2pHandler;
import io.barrel.p2p.spring.boot.schedule.P2pBackoff;
import io.barrel.p2p.spring.boot.schedule.P2pScheduled;
import io.barrel.p2p.spring.boot.schedule.ReminderListener;
import io.barrel.p2p.spring.boot.service.P2pService;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;

/** The host's listeners, handlers, services and jobs. Each does nothing but call the trial of its place. */
@Import({Shop.Methods.class, Shop.Registrations.class, Shop.PricingService.class})
class Shop {

    static final String PRICES = "prices";
    static final String ORDERS = "orders";
    static final String NOTES = "notes";
    static final String PARCELS = "parcels";
    static final String RECEIPTS = "receipts";
    static final String PRICING = "pricing";
    static final String STOCKTAKING = "stocktaking";
    static final String MAILS = "mails";

    /** An address and two topics whose methods make no mistake, but whose observations do. */
    static final String OBSERVED = "observed";

    public interface Pricing {

        String price(String trial);

        CompletableFuture<Boolean> priceLater(String trial);
    }

    record Parcel(String trial) {

        Parcel {
            // A payload that cannot be read is tried once more.
            Trial.callAt(Place.PAYLOAD_CONSTRUCTOR, trial, trial.endsWith("-first"));
        }
    }

    record Receipt(String trial) {

        @Override
        public String trial() {
            Trial.callAt(Place.PAYLOAD_GETTER, trial);
            return trial;
        }
    }

    static class Methods {

        /** The payloads that the observed methods have got. */
        final Set<String> observed = ConcurrentHashMap.newKeySet();

        @Order(0)
        @EventListener
        void onRegistered(ServiceRegistered event) {
            Trial.callAt(Place.EVENT_LISTENER, event.service());
        }

        @P2pListener(topic = PRICES)
        void onPrice(String trial) {
            Trial.callAt(Place.BROADCAST_LISTENER, trial);
        }

        @P2pHandler(ORDERS)
        String order(String trial) {
            Trial.callAt(Place.REQUEST_HANDLER, trial);
            return trial;
        }

        @P2pHandler(NOTES)
        void note(String trial) {
            Trial.callAt(Place.ONE_WAY_HANDLER, trial);
        }

        @P2pHandler(PARCELS)
        String accept(Parcel parcel) {
            return parcel.trial();
        }

        @P2pHandler(RECEIPTS)
        Receipt receipt(String trial) {
            return new Receipt(trial);
        }

        /** Runs only on demand. */
        @P2pScheduled(name = STOCKTAKING, fixedRate = "3650d", attempts = 1)
        void takeStock() {
            Trial.callAt(Place.JOB);
        }

        @ReminderListener(topic = MAILS, backoff = @P2pBackoff(delay = "10ms"))
        void mail(String trial) {
            Trial.callAt(Place.REMINDER_LISTENER, trial);
        }

        @P2pHandler(OBSERVED)
        String onObservedRequest(String text) {
            return text;
        }

        @P2pListener(topic = OBSERVED)
        void onObservedBroadcast(String text) {
            observed.add(text);
        }

        @ReminderListener(OBSERVED)
        void onObservedReminder(String text) {
            observed.add(text);
        }
    }

    @Order(0)
    static class Registrations implements ApplicationListener<PayloadApplicationEvent<ServiceRegistered>> {

        @Override
        public void onApplicationEvent(PayloadApplicationEvent<ServiceRegistered> event) {
            Trial.callAt(Place.APPLICATION_LISTENER, event.getPayload().service());
        }
    }

    @P2pService(PRICING)
    static class PricingService implements Pricing {

        @Override
        public String price(String trial) {
            Trial.callAt(Place.SERVICE, trial);
            return trial;
        }

        @Override
        public CompletableFuture<Boolean> priceLater(String trial) {
            return Trial.inBackground(() -> Trial.callAt(Place.FUTURE_OF_SERVICE, trial));
        }
    }
}
