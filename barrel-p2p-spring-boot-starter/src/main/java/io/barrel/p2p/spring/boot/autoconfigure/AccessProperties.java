package io.barrel.p2p.spring.boot.autoconfigure;

import static io.barrel.p2p.spring.boot.internal.support.RelaxedNames.letters;

import io.barrel.p2p.internal.base.text.EditDistance;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The properties that guard access to the cluster or its endpoint, and the keys that can only be meant for them. */
final class AccessProperties {

    static final String COOKIE = "barrel.p2p.cookie";
    static final String TRUST_MODE = "barrel.p2p.auth.trust-mode";
    static final String ROLES = "management.endpoint.p2p.roles";

    private static final int TYPOS = 2;

    private static final List<Spelling> SPELLINGS = Stream.of(
                    spellings(COOKIE, "barrel.p2p.auth.cookie"),
                    spellings("barrel.p2p.previous-cookies", "barrel.p2p.auth.previous-cookies"),
                    spellings("barrel.p2p.bind-address"),
                    spellings("barrel.p2p.auth.enabled"),
                    spellings(
                            TRUST_MODE,
                            "barrel.p2p.trust-mode",
                            "barrel.p2p.security.trust-mode",
                            "barrel.p2p.auth.trust",
                            "barrel.p2p.auth.mode",
                            "barrel.p2p.auth.strict"),
                    spellings("barrel.p2p.auth.cookie-only-nodes", "barrel.p2p.cookie-only-nodes"),
                    spellings("barrel.p2p.auth.key-succession", "barrel.p2p.key-succession"),
                    spellings("barrel.p2p.auth.revokers", "barrel.p2p.revokers"),
                    spellings(
                            ROLES,
                            "management.endpoints.web.p2p.roles",
                            "management.p2p.roles",
                            "barrel.p2p.endpoint.roles"),
                    spellings("management.endpoint.p2p.access", "management.endpoints.web.p2p.access"))
            .flatMap(spellings -> spellings)
            .toList();

    /** The letters of keys that are further from a property, and leave no doubt either. */
    private static final Map<String, String> PATTERNS = Map.of(
            "barrel.*trustmode", TRUST_MODE,
            "barrelp2p.*bindaddress", "barrel.p2p.bind-address",
            "(management)?endpoints?(web)?(barrel)?p2p.*role.*", ROLES);

    private AccessProperties() {}

    /** A name by which a property may be meant, as its letters. */
    private record Spelling(String property, String letters) {}

    private static Stream<Spelling> spellings(String property, String... misplaced) {
        return Stream.concat(Stream.of(property), Stream.of(misplaced))
                .map(name -> new Spelling(property, letters(name)));
    }

    /**
     * The property that a key spells with at most two typos, or in a wrong section. This is far stricter than {@link
     * PropertySuggestions}, so that the new properties of a later release do not prevent a rollback.
     *
     * @param mayBeNested whether the key may be indented below another one, as in YAML
     */
    static Optional<String> resembling(String key, boolean mayBeNested) {
        String written = letters(key).replaceFirst("\\d+$", "");
        // Two typos also make parcel.p2p and barrel.app, which are not ours.
        int typos = written.matches("[bm].*(p2p|pp2).*") ? TYPOS : 1;
        return SPELLINGS.stream()
                .filter(spelling -> EditDistance.between(written, spelling.letters()) <= typos
                        || (mayBeNested && written.endsWith(spelling.letters())))
                .min(Comparator.comparingInt(spelling -> EditDistance.between(written, spelling.letters())))
                .map(Spelling::property)
                .or(() -> PATTERNS.keySet().stream()
                        .filter(written::matches)
                        .findFirst()
                        .map(PATTERNS::get));
    }
}
