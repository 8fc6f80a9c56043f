package io.barrel.p2p.spring.boot.map;

import io.barrel.p2p.spring.boot.internal.method.RawPayload;
import java.nio.ByteBuffer;
import java.util.stream.Collectors;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;

/** Compares JSON without regard to the order of elements and members. Any thread. */
final class UnorderedJson {

    private static final ObjectReader READER =
            JsonMapper.shared().reader(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    private UnorderedJson() {}

    static boolean isSame(ByteBuffer one, ByteBuffer other) {
        return sorted(READER.readTree(RawPayload.bytes(one))).equals(sorted(READER.readTree(RawPayload.bytes(other))));
    }

    private static String sorted(JsonNode json) {
        if (json.isArray()) {
            return json.valueStream().map(UnorderedJson::sorted).sorted().collect(Collectors.joining(",", "[", "]"));
        }
        if (json.isObject()) {
            return json.propertyStream()
                    .map(member -> member.getKey() + ":" + sorted(member.getValue()))
                    .sorted()
                    .collect(Collectors.joining(",", "{", "}"));
        }
        return json.toString();
    }
}
