package io.barrel.p2p.internal.base.error;

import io.barrel.p2p.error.NodeStartException;
import java.net.URL;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Explains a {@link LinkageError}: the incompatible class, its user, and their jars. Loads neither. Immutable. */
public final class LinkageProblem {

    /** Bounds the search, because causes may form a cycle. */
    static final int MAX_CAUSES = 16;

    /**
     * Matches a class name with dots or slashes, but not the return type with which the JVM begins a method's
     * signature.
     */
    private static final Pattern CLASS_NAME = Pattern.compile("(?<![\\w'./])(?:[a-z]\\w*[./])+[A-Z][\\w$]*");

    private static final Pattern OF_THE_JDK = Pattern.compile("(java|javax|jdk|sun|com\\.sun)\\..*");
    private static final Pattern JAR = Pattern.compile("([^/!]+\\.jar)!/");

    private final LinkageError error;

    /** Explains that error. */
    public LinkageProblem(LinkageError error) {
        this.error = error;
    }

    /** The first {@link LinkageError} among a failure and its causes; empty if there is none. */
    public static Optional<LinkageProblem> in(@Nullable Throwable failure) {
        Throwable next = failure;
        for (int depth = 0; next != null && depth < MAX_CAUSES; depth++) {
            if (next instanceof LinkageError error) {
                return Optional.of(new LinkageProblem(error));
            }
            next = next.getCause();
        }
        return Optional.empty();
    }

    /** The error. */
    public LinkageError error() {
        return error;
    }

    /** What happened, in sentences. */
    public String problem() {
        Throwable origin = origin();
        return "A class is missing or incompatible: " + error + (origin.equals(error) ? "" : ", caused by " + origin)
                + "."
                + named().map(name -> " " + name + " " + location(name) + ".").orElse("")
                + throwingClass(origin)
                        .map(name -> " The error occurred in " + name + ", which " + location(name) + ".")
                        .orElse("");
    }

    /** What to do, in sentences. */
    public String remedy() {
        if (named().filter(OF_THE_JDK.asMatchPredicate()).isPresent()) {
            return "Run the application on a complete Java 17 or later, or add the module of that class to the jlink image.";
        }
        return "Put the library of that class on the class path, complete and in the version that Barrel P2P declares;"
                + " 'mvn dependency:tree -Dverbose' or 'gradle dependencyInsight' shows what replaces or excludes it."
                + " If a jar was replaced while the application ran, restart it.";
    }

    /** As the failure of a start. */
    public NodeStartException toStartException() {
        return new NodeStartException(NodeStartException.Kind.INCOMPATIBLE_LIBRARY, problem(), remedy(), error);
    }

    /** What a static initializer threw, or else the error. */
    private Throwable origin() {
        Throwable cause = error.getCause();
        return cause == null || cause instanceof ClassNotFoundException ? error : cause;
    }

    /** The class that the message of the JVM is about. */
    private Optional<String> named() {
        return CLASS_NAME
                .matcher(Objects.toString(error.getMessage(), ""))
                .results()
                .findFirst()
                .map(name -> name.group().replace('/', '.'));
    }

    private static Optional<String> throwingClass(Throwable origin) {
        return Stream.of(origin.getStackTrace())
                .map(StackTraceElement::getClassName)
                .filter(name -> !OF_THE_JDK.matcher(name).matches() && !name.endsWith("ClassLoader"))
                .findFirst();
    }

    private static String location(String className) {
        String path = className.replace('.', '/');
        URL file = resource(path + ".class");
        if (file != null) {
            return "is in " + jar(file);
        }
        URL directory = resource(path.substring(0, path.lastIndexOf('/') + 1));
        return "is not on the class path" + (directory == null ? "" : "; its package is in " + jar(directory));
    }

    private static @Nullable URL resource(String path) {
        return LinkageProblem.class.getResource("/" + path);
    }

    /** The innermost jar of a resource, or its URL if it is in none. */
    private static String jar(URL resource) {
        String url = resource.toString();
        return JAR.matcher(url)
                .results()
                .reduce((outer, inner) -> inner)
                .map((MatchResult jar) -> jar.group(1))
                .orElse(url);
    }
}
