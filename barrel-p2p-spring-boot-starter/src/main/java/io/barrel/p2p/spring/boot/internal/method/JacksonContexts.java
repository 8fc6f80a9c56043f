package io.barrel.p2p.spring.boot.internal.method;

import java.io.Writer;
import java.util.Optional;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.json.JsonMapper;

/**
 * The contexts that tell how a mapper reads and writes a type. They are taken from a parser and a generator, because
 * the mapper's own accessors are internal. Empty if the mapper's factory gives these another context. Any thread.
 */
final class JacksonContexts {

    private JacksonContexts() {}

    static Optional<DeserializationContext> reading(JsonMapper mapper) {
        try (JsonParser parser = mapper.reader().createParser("")) {
            return parser.objectReadContext() instanceof DeserializationContext context
                    ? Optional.of(context)
                    : Optional.empty();
        }
    }

    static Optional<SerializationContext> writing(JsonMapper mapper) {
        try (JsonGenerator generator = mapper.writer().createGenerator(Writer.nullWriter())) {
            return generator.objectWriteContext() instanceof SerializationContext context
                    ? Optional.of(context)
                    : Optional.empty();
        }
    }
}
