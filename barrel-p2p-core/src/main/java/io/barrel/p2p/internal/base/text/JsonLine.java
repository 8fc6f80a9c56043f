package io.barrel.p2p.internal.base.text;

import io.barrel.p2p.internal.shaded.jackson.core.JsonGenerator;
import io.barrel.p2p.internal.shaded.jackson.core.ObjectWriteContext;
import io.barrel.p2p.internal.shaded.jackson.core.json.JsonFactory;
import io.barrel.p2p.internal.shaded.jackson.core.json.JsonWriteFeature;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One line of JSON Lines: an object whose fields are strings, whole numbers and booleans. Methods that read a field
 * throw {@link IllegalArgumentException} with a message for the person who wrote the line. For one thread at a time.
 */
public final class JsonLine {

    /** Ends the name of a field whose bytes are not text. */
    private static final String BASE64 = "Base64";

    private static final Instant END = Instant.parse("9999-12-31T00:00:00Z");

    private static final JsonFactory ASCII = JsonFactory.builder()
            .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
            .disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE)
            .build();

    private final Map<String, Object> fields = new LinkedHashMap<>();

    /** Creates a line without fields. */
    public JsonLine() {}

    /**
     * Reads a line, which may have blanks and byte order marks at its ends. A field that is {@code null} counts as
     * missing.
     *
     * @throws IllegalArgumentException if it is not such an object; the message has the column
     */
    public static JsonLine parse(String text) {
        JsonLine line = new JsonLine();
        String json = UserText.strip(text);
        String indent = " ".repeat(text.indexOf(json)); // keeps the columns
        new JsonLineParser(indent + json, false).readInto(line.fields);
        return line;
    }

    /** As {@link #parse}, for an object on any number of lines. Numbers, also fractions, keep their text. */
    public static Map<String, Object> scalars(String text) {
        Map<String, Object> fields = new LinkedHashMap<>();
        new JsonLineParser(text, true).readInto(fields);
        return fields;
    }

    /** Sets a string. */
    public JsonLine put(String field, String value) {
        fields.put(field, value);
        return this;
    }

    /** Sets a number. */
    public JsonLine put(String field, long value) {
        fields.put(field, value);
        return this;
    }

    /** Sets a field to {@code true}. */
    public JsonLine putTrue(String field) {
        fields.put(field, true);
        return this;
    }

    /** Sets a time in milliseconds since 1970, as ISO 8601; nothing for 0. */
    public JsonLine putTime(String field, long millis) {
        return millis == 0 ? this : put(field, Instant.ofEpochMilli(millis).toString());
    }

    /** Sets bytes as a string if they are text in UTF-8, and otherwise in Base64 as {@code <field>Base64}. */
    public JsonLine putBytes(String field, ByteBuffer bytes) {
        String text = asText(bytes.duplicate());
        return text != null
                ? put(field, text)
                : put(
                        field + BASE64,
                        StandardCharsets.US_ASCII
                                .decode(Base64.getEncoder().encode(bytes.duplicate()))
                                .toString());
    }

    private static @Nullable String asText(ByteBuffer bytes) {
        try {
            String text = StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
            return text.chars().anyMatch(unit -> unit < ' ' && "\t\n\r".indexOf(unit) < 0) ? null : text;
        } catch (CharacterCodingException e) {
            return null;
        }
    }

    /** Whether it has a field. */
    public boolean has(String field) {
        return fields.containsKey(field);
    }

    /** Whether it has bytes under that name, as text or in Base64. */
    public boolean hasBytes(String field) {
        return has(field) || has(field + BASE64);
    }

    /** Refuses fields other than these. */
    public void requireOnly(String what, List<String> known) {
        for (String field : fields.keySet()) {
            if (!known.contains(field)) {
                throw new IllegalArgumentException(what + " has no field \"" + LogSafeText.of(field, 40)
                        + "\"; its fields are " + String.join(", ", known));
            }
        }
    }

    /** A string that must be there. */
    public String text(String field) {
        if (!has(field)) {
            throw new IllegalArgumentException("\"" + field + "\" is missing");
        }
        if (fields.get(field) instanceof String text) {
            return text;
        }
        throw invalid(field, "a string in quotes");
    }

    /** A whole number from 0 to {@code max}; {@code defaultValue} if it is missing. */
    public int number(String field, int max, int defaultValue) {
        if (!has(field)) {
            return defaultValue;
        }
        if (fields.get(field) instanceof Long number && number >= 0 && number <= max) {
            return number.intValue();
        }
        throw invalid(field, "a number from 0 to " + max + ", without quotes");
    }

    /** Whether a field is {@code true}; false if it is missing. */
    public boolean isTrue(String field) {
        if (fields.getOrDefault(field, false) instanceof Boolean marked) {
            return marked;
        }
        throw invalid(field, "true or false, without quotes");
    }

    /** A time in ISO 8601 with an offset, as milliseconds since 1970; 0 if it is missing. */
    public long time(String field) {
        if (!has(field)) {
            return 0;
        }
        String expected = "a time after 1970 with its offset, such as 2030-01-31T12:00:00Z";
        try {
            // As the command date writes it, too: with a space, or without the colon in its offset.
            String iso = text(field).strip().replace(' ', 'T').replaceFirst("([+-]\\d\\d)(\\d\\d)$", "$1:$2");
            Instant time = OffsetDateTime.parse(iso).toInstant();
            if (time.isBefore(Instant.ofEpochMilli(1)) || time.isAfter(END)) {
                throw invalid(field, expected);
            }
            return time.toEpochMilli();
        } catch (DateTimeException e) {
            throw invalid(field, expected);
        }
    }

    /** What {@link #putBytes} has set; it must be there, and have {@code min} to {@code max} bytes. */
    public byte[] bytes(String field, int min, int max) {
        String encoded = field + BASE64;
        if (has(field) && has(encoded)) {
            throw new IllegalArgumentException("It has both \"" + field + "\" and \"" + encoded + "\"");
        }
        byte[] bytes = has(encoded) ? base64(encoded) : text(field).getBytes(StandardCharsets.UTF_8);
        if (bytes.length < min || bytes.length > max) {
            throw new IllegalArgumentException(
                    "\"" + field + "\" must have " + min + " to " + max + " bytes, and has " + bytes.length);
        }
        return bytes;
    }

    private byte[] base64(String field) {
        String text = text(field).replaceAll("\\s", "");
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("\"" + field + "\" is not Base64: " + e.getMessage(), e);
        }
    }

    /** Says what a field must be. Does not repeat its value, which may be a secret. */
    public IllegalArgumentException invalid(String field, String expected) {
        return new IllegalArgumentException("\"" + field + "\" must be " + expected);
    }

    /** The line as JSON in ASCII, which no code page garbles, without a line break. */
    @Override
    public String toString() {
        StringWriter line = new StringWriter();
        try (JsonGenerator json = ASCII.createGenerator(ObjectWriteContext.empty(), line)) {
            json.writeStartObject();
            fields.forEach((field, value) -> {
                if (value instanceof Long number) {
                    json.writeNumberProperty(field, number);
                } else if (value instanceof Boolean flag) {
                    json.writeBooleanProperty(field, flag);
                } else {
                    json.writeStringProperty(field, (String) value);
                }
            });
            json.writeEndObject();
        }
        return line.toString();
    }
}
