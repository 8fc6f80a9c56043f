package io.barrel.p2p.spring.boot.cache;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.Date;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.core.io.ClassPathResource;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.userdetails.User;

/** The kinds of keys. All keys of a row are equal, whatever their class, text or JSON. */
enum SimKeys {
    TEXT,
    NUMBER,
    SIMPLE_KEY,
    RECORD,
    LIST,
    ENTITY,
    ENTITY_OR_PROXY,
    ENTITY_IN_SIMPLE_KEY,
    ENTITY_IN_RECORD,
    USER,
    RECORD_WITH_EQUALS,
    EMPTY_JSON,
    SET,
    BIG_DECIMAL,
    DATE_OR_TIMESTAMP,
    GAINS_A_FIELD;

    private static final Class<?> NEXT_SKU = new NextRelease().sku();

    static String text(int row) {
        return "key-" + row;
    }

    /** Whether keys have the same text on all nodes if, and only if, they are equal. */
    boolean hasExactText() {
        return Set.of(TEXT, NUMBER, SIMPLE_KEY, RECORD, LIST, SET, BIG_DECIMAL).contains(this);
    }

    Object of(int row, int node, int variant) {
        boolean even = variant % 2 == 0;
        return switch (this) {
            case TEXT -> text(row);
            case NUMBER -> (long) row;
            case SIMPLE_KEY -> new SimpleKey("shop", row);
            case RECORD -> new Pair("shop", row);
            case LIST -> even ? List.of("shop", row) : new ArrayList<>(List.of("shop", row));
            case ENTITY -> new Product(row, variant);
            case ENTITY_OR_PROXY -> even ? new Product(row, 0) : new ProductProxy(row);
            case ENTITY_IN_SIMPLE_KEY -> new SimpleKey("shop", ENTITY_OR_PROXY.of(row, node, variant));
            case ENTITY_IN_RECORD -> new Pair("shop", ENTITY.of(row, node, variant));
            case USER -> new User(text(row), "", AuthorityUtils.createAuthorityList("ROLE_" + variant));
            case RECORD_WITH_EQUALS -> new Query(text(row), variant);
            case EMPTY_JSON -> new Opaque(row);
            case SET -> even ? new TreeSet<>(Set.of("a", text(row))) : new LinkedHashSet<>(List.of(text(row), "a"));
            case BIG_DECIMAL -> even ? new BigDecimal(row + ".50") : BigDecimal.valueOf(row * 100L + 50, 2);
            case DATE_OR_TIMESTAMP -> date(row * 1_000L, node);
            case GAINS_A_FIELD -> node == 1 ? nextSku(row) : new SimSkuV1(row);
        };
    }

    /** One class per node: a {@code Date} equals a {@code Timestamp} not vice versa, which no local cache survives. */
    @SuppressWarnings("JavaUtilDate") // as applications have them
    private static Date date(long millis, int node) {
        return switch (node) {
            case 0 -> new Date(millis);
            case 1 -> new Timestamp(millis);
            default -> new java.sql.Date(millis);
        };
    }

    private static Object nextSku(int row) {
        return BeanUtils.instantiateClass(NEXT_SKU.getDeclaredConstructors()[0], row, "EU");
    }

    record Pair(String tenant, Object id) {}

    record Query(String text, int requestId) {

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Query query && query.text.equals(text);
        }

        @Override
        public int hashCode() {
            return text.hashCode();
        }
    }

    /** Equal by its id, as entities are. */
    static class Product {

        private final int id;
        private final int price;

        Product(int id, int price) {
            this.id = id;
            this.price = price;
        }

        public int getId() {
            return id;
        }

        public int getPrice() {
            return price;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Product product && product.getId() == getId();
        }

        @Override
        public int hashCode() {
            return getId();
        }
    }

    /** As a proxy of Hibernate, it leaves the inherited fields empty. */
    static final class ProductProxy extends Product {

        private final Product target;

        ProductProxy(int id) {
            super(-1, -1);
            target = new Product(id, 0);
        }

        @Override
        public int getId() {
            return target.getId();
        }
    }

    /** It has no getter, so its JSON is <code>{}</code>. */
    static final class Opaque {

        private final int id;

        Opaque(int id) {
            this.id = id;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Opaque opaque && opaque.id == id;
        }

        @Override
        public int hashCode() {
            return id;
        }
    }

    /** The classes of a node that a rolling update has reached. */
    private static final class NextRelease extends ClassLoader {

        NextRelease() {
            super(SimKeys.class.getClassLoader());
        }

        /** Both names have the same length, so the class file stays valid. */
        Class<?> sku() {
            try {
                byte[] renamed = new ClassPathResource("SimSkuV2.class", SimSkuV2.class)
                        .getContentAsString(ISO_8859_1)
                        .replace("SimSkuV2", "SimSkuV1")
                        .getBytes(ISO_8859_1);
                return defineClass(SimSkuV1.class.getName(), renamed, 0, renamed.length);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
