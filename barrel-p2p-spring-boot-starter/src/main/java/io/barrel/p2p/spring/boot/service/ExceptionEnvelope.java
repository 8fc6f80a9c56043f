package io.barrel.p2p.spring.boot.service;

import io.barrel.p2p.spring.boot.method.PayloadException;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Exception JSON: <code>{"types":["shop.SoldOutException"],"message":"no tea","properties":{"item":"tea"}}</code>.
 *
 * @param types names of its class and of its superclasses
 * @param message its message, if it has one
 * @param properties a complete JSON text for each, by name
 * @param inherited its {@link InheritedState}; written only if it has any
 * @param inheritedState whether its message alone does not give that state; written only if true
 */
record ExceptionEnvelope(
        List<String> types,
        @Nullable String message,
        Map<String, ByteBuffer> properties,
        Map<String, String> inherited,
        boolean inheritedState) {

    /** The largest number of class names. */
    static final int MAX_TYPES = 16;

    ByteBuffer write() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (JsonGenerator json = CallEnvelope.generator(out)) {
            json.writeStartObject();
            json.writeArrayPropertyStart("types");
            types.forEach(json::writeString);
            json.writeEndArray();
            if (message != null) {
                json.writeStringProperty("message", message);
            }
            if (!inherited.isEmpty()) {
                json.writeObjectPropertyStart("inherited");
                inherited.forEach(json::writeStringProperty);
                json.writeEndObject();
            }
            if (inheritedState) {
                json.writeBooleanProperty("inheritedState", true);
            }
            json.writeObjectPropertyStart("properties");
            properties.forEach((name, value) -> CallEnvelope.writeValue(json.writeName(name), out, value));
            json.writeEndObject();
            json.writeEndObject();
        }
        return ByteBuffer.wrap(out.toByteArray());
    }

    static ExceptionEnvelope read(byte[] bytes) throws PayloadException {
        List<String> types = new ArrayList<>();
        String message = null;
        boolean inheritedState = false;
        Map<String, ByteBuffer> properties = new LinkedHashMap<>();
        Map<String, String> inherited = new HashMap<>();
        try (JsonParser json = CallEnvelope.parser(bytes)) {
            boolean members = json.nextToken() == JsonToken.START_OBJECT;
            for (String name = json.nextName(); members && name != null; name = json.nextName()) {
                JsonToken value = json.nextToken();
                if (name.equals("types") && value == JsonToken.START_ARRAY) {
                    while (json.nextToken() == JsonToken.VALUE_STRING && types.size() < MAX_TYPES) {
                        types.add(json.getString());
                    }
                } else if (name.equals("message") && value == JsonToken.VALUE_STRING) {
                    message = json.getString();
                } else if (name.equals("inherited") && value == JsonToken.START_OBJECT) {
                    for (String member = json.nextName(); member != null; member = json.nextName()) {
                        inherited.put(member, Objects.toString(json.nextStringValue(), ""));
                        json.skipChildren();
                    }
                } else if (name.equals("inheritedState") && value == JsonToken.VALUE_TRUE) {
                    inheritedState = true;
                } else if (name.equals("properties") && value == JsonToken.START_OBJECT) {
                    for (String field = json.nextName(); field != null; field = json.nextName()) {
                        json.nextToken();
                        properties.put(field, CallEnvelope.value(json, bytes));
                    }
                } else {
                    json.skipChildren();
                }
            }
        } catch (JacksonException e) {
            throw new PayloadException("not an exception in JSON", e);
        }
        return new ExceptionEnvelope(types, message, properties, inherited, inheritedState);
    }
}
