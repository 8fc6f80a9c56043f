package io.barrel.p2p.spring.boot.autoconfigure;

import static io.barrel.p2p.spring.boot.internal.support.RelaxedNames.letters;

import io.barrel.p2p.internal.base.text.EditDistance;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the property that the author of a misspelled key meant. */
final class PropertySuggestions {

    private static final String PREFIX = letters(P2pProperties.PREFIX);

    /** Keys of the Erlang library and of other cluster libraries that resemble no property, or the wrong one. */
    private static final Map<String, String> ALIASES = Map.of(
            "distcookie", "cookie",
            "quiccertdir", "tls.cert-dir",
            "distgcminage", "channel-gc.min-age",
            "distgcsweepperiod", "channel-gc.sweep-period",
            "routecachesweepperiod", "router.cache-sweep-period",
            "port", "listen-port",
            "host", "advertise-address",
            "secret", "cookie",
            "seeds", "contact-nodes",
            "seednodes", "contact-nodes");

    /** The Erlang library's durations end with their unit, and the elements of a list with their index. */
    private static final Pattern UNIT_OR_INDEX = Pattern.compile("(?i)[_-](ms|\\d+)$");

    /** The most typos in a prefix, and the distance of a name of which only the last part is right. */
    private static final int TYPOS = 2;

    private PropertySuggestions() {}

    /** The property, with its prefix, that is most like a name below {@code barrel.p2p}. */
    static Optional<String> resembling(String name) {
        return nearest(words(name), true);
    }

    /** The property that a key spells letter for letter, after a prefix that is nested or misspelled. */
    static Optional<String> spelledBy(String key) {
        List<String> words = words(key);
        return IntStream.range(1, words.size())
                .filter(end -> isOurPrefix(letters(String.join("", words.subList(0, end)))))
                .mapToObj(end -> nearest(words.subList(end, words.size()), false))
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** Two typos make {@code barell.p2p}, but also {@code parcel.p2p} and {@code barrel.app}, which are not ours. */
    private static boolean isOurPrefix(String head) {
        return head.endsWith(PREFIX) || EditDistance.between(head, PREFIX) <= (head.matches("b.*p2p?") ? TYPOS : 1);
    }

    private static List<String> words(String key) {
        return List.of(key.split("(?<=.)[._\\[\\]]+|(?<=(?i:p2p))-"));
    }

    private static Optional<String> nearest(List<String> words, boolean withTypos) {
        String written = letters(UNIT_OR_INDEX.matcher(String.join("_", words)).replaceFirst(""));
        if (withTypos && ALIASES.containsKey(written)) {
            return Optional.of(P2pProperties.PREFIX + "." + ALIASES.get(written));
        }
        String last = letters(words.get(words.size() - 1));
        return KnownProperties.names().stream()
                .flatMap(known -> KnownProperties.type(known) == Map.class
                        ? compareWithMap(words, known)
                        : Stream.of(compare(written, last, known, "")))
                .filter(match -> match.distance() <= (withTypos ? Math.max(TYPOS, written.length() / 2) : 0))
                .min(Comparator.comparingInt(Match::distance).thenComparingInt(Match::edits))
                .map(match -> P2pProperties.PREFIX + "." + match.name());
    }

    /** What follows the name of a map is an entry's key, and stays. {@code cache} may mean {@code cache.caches}. */
    private static Stream<Match> compareWithMap(List<String> words, String known) {
        return IntStream.rangeClosed(1, words.size())
                .mapToObj(end -> {
                    String name = letters(String.join("", words.subList(0, end)));
                    String entry = words.stream().skip(end).map("."::concat).collect(Collectors.joining());
                    return compare(name, name + "s", known, entry);
                })
                .filter(match -> match.distance() <= TYPOS);
    }

    private static Match compare(String written, String last, String known, String entry) {
        int edits = EditDistance.between(written, letters(known));
        int distance = endsWithWords(known, written) ? 1 : endsWithWords(known, last) ? TYPOS : edits;
        return new Match(known + entry, Math.min(edits, distance), edits);
    }

    private static boolean endsWithWords(String known, String letters) {
        return IntStream.range(0, known.length())
                .filter(start -> start == 0 || !Character.isLetter(known.charAt(start - 1)))
                .anyMatch(start -> letters(known.substring(start)).equals(letters));
    }

    /** @param distance the edits, or less if the beginning is missing or wrong, which is one mistake */
    private record Match(String name, int distance, int edits) {}
}
