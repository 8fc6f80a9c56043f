package io.barrel.p2p.spring.boot.internal.method;

import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;

/**
 * A mapper with a time zone writes times in that zone, but only with their offset. This gives the zone back to a
 * {@link ZonedDateTime} whose offset fits it. Any thread.
 */
@SuppressWarnings("serial") // never serialized
final class ZonedTimes extends ValueDeserializerModifier {

    @Override
    public ValueDeserializer<?> modifyDeserializer(
            DeserializationConfig config, BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
        return description.getBeanClass() == ZonedDateTime.class
                        && config.hasExplicitTimeZone()
                        && !config.isEnabled(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID)
                ? new InZone(deserializer)
                : deserializer;
    }

    private static final class InZone extends DelegatingDeserializer {

        InZone(ValueDeserializer<?> deserializer) {
            super(deserializer);
        }

        @Override
        protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> deserializer) {
            return new InZone(deserializer);
        }

        @Override
        public Object deserialize(JsonParser json, DeserializationContext context) {
            Object value = super.deserialize(json, context);
            if (value instanceof ZonedDateTime time && time.getZone() instanceof ZoneOffset offset) {
                ZonedDateTime zoned = time.withZoneSameInstant(
                        context.getTimeZone().toZoneId().normalized());
                return zoned.getOffset().equals(offset) ? zoned : time;
            }
            return value;
        }
    }
}
