package io.barrel.p2p.internal.base.text;

import io.barrel.p2p.internal.shaded.jackson.core.JacksonException;
import io.barrel.p2p.internal.shaded.jackson.core.JsonParser;
import io.barrel.p2p.internal.shaded.jackson.core.JsonParser.NumberType;
import io.barrel.p2p.internal.shaded.jackson.core.JsonToken;
import io.barrel.p2p.internal.shaded.jackson.core.ObjectReadContext;
import io.barrel.p2p.internal.shaded.jackson.core.TokenStreamLocation;
import io.barrel.p2p.internal.shaded.jackson.core.json.JsonFactory;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads one JSON object without nested objects and arrays. No refusal repeats a value, which may be a secret. */
final class JsonLineParser {

    private static final int MAX_FIELDS = 64;

    /** Without a table of names, which would keep those of every request. */
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
            .build();

    private final String text;
    private final boolean document;

    /** A {@code document} may have several lines and any numbers, which are read as text. */
    JsonLineParser(String text, boolean document) {
        this.document = document;
        this.text = text;
    }

    /** @throws IllegalArgumentException if the text is not such an object */
    void readInto(Map<String, Object> fields) {
        try (JsonParser json = FACTORY.createParser(ObjectReadContext.empty(), text)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                throw expected(
                        json, document ? "{" : "{; each line is one JSON object. Convert an array with jq -c '.[]'");
            }
            Set<String> names = new HashSet<>();
            while (json.nextToken() == JsonToken.PROPERTY_NAME) {
                String name = string(json);
                if (!names.add(name)) {
                    throw new IllegalArgumentException("It has the field \"" + LogSafeText.of(name, 40) + "\" twice");
                }
                if (names.size() > MAX_FIELDS) {
                    throw new IllegalArgumentException("It has more than " + MAX_FIELDS + " fields");
                }
                Object value = value(json, name);
                if (value != null) {
                    fields.put(name, value);
                }
            }
            if (json.nextToken() != null) {
                throw expected(
                        json,
                        json.isExpectedStartObjectToken()
                                ? "a line end between two objects. curl -d removes line ends; use --data-binary"
                                : "the end of the line");
            }
        } catch (JacksonException quotesTheText) {
            throw expected(
                    Objects.requireNonNullElse(quotesTheText.getLocation(), TokenStreamLocation.NA),
                    "valid JSON: names and strings are in double quotes, a backslash is written twice,"
                            + " and a tab as \\t");
        }
    }

    private @Nullable Object value(JsonParser json, String field) {
        JsonToken token = json.nextToken();
        if (token == JsonToken.VALUE_STRING) {
            return string(json);
        }
        if (token == JsonToken.VALUE_NULL) {
            return null;
        }
        if (token.isBoolean()) {
            return json.getBooleanValue();
        }
        if (document && token.isNumeric()) {
            return json.getString();
        }
        if (token == JsonToken.VALUE_NUMBER_INT && json.getNumberType() != NumberType.BIG_INTEGER) {
            return json.getLongValue();
        }
        throw expected(
                json,
                "a string, a whole number, true or false for \"" + LogSafeText.of(field, 40)
                        + "\"; JSON as a value goes into a string");
    }

    private static String string(JsonParser json) {
        String string = json.getString();
        if (hasLoneSurrogate(string)) {
            throw new IllegalArgumentException(
                    "The string at column " + (json.currentTokenLocation().getCharOffset() + 1)
                            + " is not valid Unicode; save the file as UTF-8");
        }
        return string;
    }

    private static boolean hasLoneSurrogate(String text) {
        return text.codePoints().anyMatch(point -> Character.getType(point) == Character.SURROGATE);
    }

    private IllegalArgumentException expected(JsonParser json, String what) {
        return expected(json.currentTokenLocation(), what);
    }

    private IllegalArgumentException expected(TokenStreamLocation location, String what) {
        if (text.indexOf('\0') >= 0 || hasLoneSurrogate(text)) {
            return new IllegalArgumentException("It is not text in UTF-8; save the file as UTF-8");
        }
        long at = location.getCharOffset();
        return new IllegalArgumentException(
                (at >= 0 && at < text.length() ? "At column " + (at + 1) : "At the end of the line") + ", expected "
                        + what);
    }
}
