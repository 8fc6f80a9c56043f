package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.internal.base.text.UserText;
import java.io.File;
import java.util.Optional;
import java.util.regex.Pattern;
import org.springframework.core.env.PropertyResolver;

/**
 * Refuses a cookie or a directory that was written for a shell, Compose or Kubernetes, and that none of them has
 * expanded. Such a cookie is no secret, and such a directory is not on the volume.
 */
final class ShellSyntax {

    /** A shell's default, as in {@code ${NAME:-default}}. Spring takes the sign for a part of the default. */
    private static final Pattern SHELL_DEFAULT = Pattern.compile("\\$\\{([\\w.-]+):[-?=+]");

    /** A generated secret may contain any sign, so only the whole value counts, or a name that is not chance. */
    private static final Pattern IN_A_COOKIE = Pattern.compile(String.join(
            "|",
            "^(\\$+([A-Z_][A-Z0-9_]*|[a-z]+_[a-z0-9_]+|\\(.+\\)|\\{.+})|`.+ .+`|%[A-Z_][A-Z0-9_]*%|\\{\\{.+}})(\\s+#.*)?$",
            "(?i)^\\$(env:\\w+|\\w*(secret|cookie|password)\\w*)(\\s+#.*)?$",
            "\\$[({][A-Z][A-Z0-9_]{3,}[)}]|\\$[A-Z][A-Z0-9]{2,}_[A-Z0-9_]{3,}",
            "^(file:|classpath:|/run/secrets/)"));

    /** Not the share {@code c$}, {@code $Recycle.Bin} or the name of a nested class. */
    private static final Pattern IN_A_DIRECTORY =
            Pattern.compile("\\$[({]|\\$[A-Z_][A-Z0-9_]+(?![A-Za-z])|(^|/)\\$[a-z]|%[A-Z_][A-Z0-9_]{2,}%");

    /** An apostrophe within a name, as in {@code O'Brien}, is none. */
    private static final Pattern QUOTES = Pattern.compile("[\"“”„]|^'|[/\\\\]'.*'([/\\\\]|$)");

    private static final Pattern CONTROL_CHARACTER = Pattern.compile("\\p{Cc}");

    private final PropertyResolver variables;

    ShellSyntax(PropertyResolver variables) {
        this.variables = variables;
    }

    /**
     * Checks the cookie, and never quotes it.
     *
     * @param written the value before Spring has replaced its placeholders
     */
    void checkCookie(String written, String cookie) {
        if (usesShellDefault(written)
                || IN_A_COOKIE.matcher(UserText.value(cookie)).find()) {
            throw new InvalidConfigurationException(
                    "cookie",
                    "******",
                    "is a reference that nothing has expanded, and so is no secret: write ${NAME} or ${NAME:default}"
                            + " for a variable, and in Kubernetes define the variable before the one that refers to it."
                            + " If nodes run with this cookie, move it to previous-cookies until all have the secret");
        }
    }

    /** Checks a directory, with the same arguments. */
    void checkDirectory(String property, String written, String directory) {
        mistake(written, directory).ifPresent(mistake -> {
            File used = new File(directory);
            throw new InvalidConfigurationException(
                    property,
                    directory,
                    mistake
                            + (used.isDirectory()
                                    ? ". The directory '" + LogSafeText.of(used.getAbsolutePath())
                                            + "' exists, so move it to the right path first"
                                    : ""));
        });
    }

    private Optional<String> mistake(String written, String directory) {
        if (usesShellDefault(written) || IN_A_DIRECTORY.matcher(directory).find()) {
            return Optional.of("has a reference that nothing has expanded: write ${NAME} or ${NAME:default}");
        }
        if (directory.startsWith("~") || directory.startsWith("file:~")) {
            return Optional.of("begins with ~, which only a shell expands: write ${user.home}");
        }
        if (QUOTES.matcher(directory).find()) {
            return Optional.of("has quotes, which would be part of the path: remove them");
        }
        if (CONTROL_CHARACTER.matcher(directory).find()
                || !UserText.strip(directory).equals(directory)) {
            return Optional.of("has a control character, such as a Windows line ending, or a blank at its end: remove"
                    + " it. In a properties file, write a backslash twice");
        }
        return PropertyBindHandler.COMMENT.matcher(directory).find()
                ? Optional.of("has a comment, which would be part of the path: move it to a line of its own")
                : Optional.empty();
    }

    private boolean usesShellDefault(String written) {
        return SHELL_DEFAULT.matcher(written).results().anyMatch(used -> !variables.containsProperty(used.group(1)));
    }
}
