package io.barrel.p2p.spring.boot.service;

import io.barrel.p2p.spring.boot.internal.method.RawPayload;
import io.barrel.p2p.spring.boot.method.PayloadException;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonFactoryBuilder;
import tools.jackson.core.json.JsonReadFeature;

/**
 * The JSON around the arguments of a call. It does not depend on the application's settings, and the content of the
 * arguments is read elsewhere.
 */
final class CallEnvelope {

    private static final int MAX_DEPTH = 10_000;

    private static final JsonFactory FACTORY = lenient();

    private CallEnvelope() {}

    /** The application's mappers may use any JSON dialect for arguments and nest them deeper than the default limit. */
    private static JsonFactory lenient() {
        JsonFactoryBuilder factory = JsonFactory.builder()
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(MAX_DEPTH)
                        .build());
        for (JsonReadFeature feature : JsonReadFeature.values()) {
            factory.enable(feature);
        }
        // Each argument is a separate JSON text, which must not be empty.
        return factory.disable(JsonReadFeature.ALLOW_MISSING_VALUES).build();
    }

    static ByteBuffer write(JsonCalls.Call call) {
        int size = 32 + call.method().length();
        for (ByteBuffer argument : call.arguments()) {
            size += argument.remaining() + 1;
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream(size);
        try (JsonGenerator json = generator(out)) {
            json.writeStartObject();
            json.writeStringProperty("method", call.method());
            json.writeArrayPropertyStart("arguments");
            call.arguments().forEach(argument -> writeValue(json, out, argument));
            json.writeEndArray();
            json.writeEndObject();
        }
        return ByteBuffer.wrap(out.toByteArray());
    }

    static JsonGenerator generator(ByteArrayOutputStream out) {
        return FACTORY.createGenerator(ObjectWriteContext.empty(), out);
    }

    /** Copies a complete JSON text. The generator writes only the separator, because it takes no raw bytes. */
    static void writeValue(JsonGenerator json, ByteArrayOutputStream out, ByteBuffer value) {
        json.writeRawValue("");
        json.flush();
        out.writeBytes(RawPayload.bytes(value));
    }

    static JsonParser parser(byte[] bytes) {
        return FACTORY.createParser(ObjectReadContext.empty(), bytes);
    }

    static JsonCalls.Call read(ByteBuffer payload) throws PayloadException {
        byte[] bytes = RawPayload.bytes(payload);
        String method = null;
        List<ByteBuffer> arguments = null;
        try (JsonParser json = parser(bytes)) {
            boolean members = json.nextToken() == JsonToken.START_OBJECT;
            for (String name = json.nextName(); members && name != null; name = json.nextName()) {
                JsonToken value = json.nextToken();
                if (name.equals("method") && value == JsonToken.VALUE_STRING) {
                    method = json.getString();
                } else if (name.equals("arguments") && value == JsonToken.START_ARRAY) {
                    arguments = elements(json, bytes);
                } else {
                    json.skipChildren();
                }
            }
            if (members && json.nextToken() != null) {
                throw new PayloadException("not a call in JSON: Trailing token", null);
            }
        } catch (JacksonException e) {
            throw new PayloadException("not a call in JSON", e);
        }
        return call(method, arguments);
    }

    private static JsonCalls.Call call(@Nullable String method, @Nullable List<ByteBuffer> arguments)
            throws PayloadException {
        if (method == null || arguments == null) {
            throw new PayloadException("not a call, which is {\"method\":\"…\",\"arguments\":[…]}", null);
        }
        return new JsonCalls.Call(method, List.copyOf(arguments));
    }

    /** The text of each element of an array. */
    private static List<ByteBuffer> elements(JsonParser json, byte[] bytes) throws PayloadException {
        List<ByteBuffer> elements = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            elements.add(value(json, bytes));
        }
        return elements;
    }

    /** The text of the parser's current value. */
    static ByteBuffer value(JsonParser json, byte[] bytes) throws PayloadException {
        int start = (int) json.currentTokenLocation().getByteOffset();
        if (start < 0) {
            throw new PayloadException("not a call in JSON: not UTF-8", null);
        }
        json.skipChildren();
        json.finishToken();
        int end = (int) json.currentLocation().getByteOffset();
        return ByteBuffer.wrap(bytes, start, end - start).slice();
    }
}
