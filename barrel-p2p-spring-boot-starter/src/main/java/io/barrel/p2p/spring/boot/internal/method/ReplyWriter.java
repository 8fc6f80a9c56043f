package io.barrel.p2p.spring.boot.internal.method;

import io.barrel.p2p.spring.boot.internal.support.ConversionFailures;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Writes the result of a method as the reply: its return value, or that of the stage that it returns. */
@FunctionalInterface
public interface ReplyWriter {

    /** The payload for a value. Throws if it cannot be written. */
    ByteBuffer of(@Nullable Object value) throws IOException;

    /** Writes replies as the given writer does, and redacts its failures. */
    static ReplyWriter redacting(ReplyWriter writer) {
        return value -> {
            try {
                return writer.of(value);
            } catch (Exception e) {
                if (ConversionFailures.redact(e) instanceof RuntimeException redacted) {
                    throw redacted;
                }
                throw e;
            }
        };
    }
}
