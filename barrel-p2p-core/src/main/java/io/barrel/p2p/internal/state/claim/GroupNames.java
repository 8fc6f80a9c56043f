package io.barrel.p2p.internal.state.claim;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Validates names and maps them to the groups of one kind, such as elections. Immutable. */
public final class GroupNames {

    private final String prefix;
    private final String what;
    private final int maxLength;

    /**
     * Creates the names of one kind.
     *
     * @param prefix begins the names of these groups, and of no others
     * @param what what one of them is called in messages, with its article
     * @param maxLength the maximum length of a name, in bytes of UTF-8
     */
    public GroupNames(String prefix, String what, int maxLength) {
        this.prefix = prefix;
        this.what = what;
        this.maxLength = maxLength;
    }

    /**
     * The group of a name.
     *
     * @throws IllegalArgumentException if the name is not valid; the message says why
     */
    public String group(String name) {
        String problem = problem(name);
        if (problem != null) {
            throw new IllegalArgumentException("The name of " + what + problem);
        }
        return prefix + name;
    }

    /** Whether a name is valid, if another node gave it. */
    public boolean isValid(String name) {
        return problem(name) == null;
    }

    private @Nullable String problem(String name) {
        int length = name.getBytes(StandardCharsets.UTF_8).length;
        if (length == 0 || length > maxLength) {
            return " must have 1 to " + maxLength + " bytes of UTF-8, this one has " + length;
        }
        for (int i = 0; i < name.length(); i++) {
            if (Character.isISOControl(name.charAt(i))) {
                return " must not contain control characters";
            }
        }
        return null;
    }

    /** Whether a group is of this kind. */
    public boolean matches(String group) {
        return group.startsWith(prefix);
    }

    /** The name of a group. */
    public String name(String group) {
        return group.substring(prefix.length());
    }
}
