package io.barrel.p2p.internal.base.text;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Levenshtein's distance, to suggest a name for a misspelled one. */
public final class EditDistance {

    private EditDistance() {}

    /** Suggests up to three names that differ little from one, as {@code . Similar names: a, b}; empty if none does. */
    public static String suggest(String name, Stream<String> known) {
        String wanted = name.toLowerCase(Locale.ROOT);
        List<String> similar = known.filter(other -> !other.equals(name))
                .filter(other -> isSimilar(wanted, other.toLowerCase(Locale.ROOT)))
                .sorted()
                .limit(3)
                .toList();
        return similar.isEmpty() ? "" : ". Similar names: " + LogSafeText.of(String.join(", ", similar));
    }

    private static boolean isSimilar(String one, String other) {
        int most = Math.min(3, one.length() / 2);
        return one.contains(other)
                || other.contains(one)
                || (Math.abs(one.length() - other.length()) <= most && between(one, other) <= most);
    }

    /** How many characters must be inserted, removed or replaced to turn one string into the other. */
    public static int between(String one, String other) {
        int[] row = new int[other.length() + 1];
        for (int j = 0; j <= other.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= one.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= other.length(); j++) {
                int replaced = diagonal + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, 1 + Math.min(row[j], row[j - 1]));
            }
        }
        return row[other.length()];
    }
}
