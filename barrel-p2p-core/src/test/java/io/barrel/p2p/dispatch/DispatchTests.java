package io.barrel.p2p.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No case of a sealed type is passed over because a dispatch does not know it. What is left out on purpose is a branch of its own. */
class DispatchTests {

    private static final List<String> MODULES =
            List.of("barrel-p2p-core", "barrel-p2p-test", "barrel-p2p-spring-boot-starter");

    private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();

    private static List<String> withoutEnd(Iterable<? extends JavaFileObject> files) throws IOException {
        JavacTask task = (JavacTask) COMPILER.getTask(null, null, null, List.of("-proc:none"), null, files);
        SourcePositions positions = Trees.instance(task).getSourcePositions();
        List<CompilationUnitTree> sources = new ArrayList<>();
        task.parse().forEach(sources::add);
        SealedTypes types = new SealedTypes(sources);
        List<String> found = new ArrayList<>();
        for (CompilationUnitTree source : sources) {
            found.addAll(NonExhaustiveDispatchFinder.findNonExhaustive(
                    source,
                    types,
                    place -> source.getLineMap().getLineNumber(positions.getStartPosition(source, place))));
        }
        return found;
    }

    @Test
    void everyDispatchEndsInABranchThatThrows() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String module : MODULES) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main/java"))) {
                files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
            }
        }
        try (StandardJavaFileManager files = COMPILER.getStandardFileManager(null, null, null)) {
            assertThat(withoutEnd(files.getJavaFileObjectsFromPaths(sources))).isEmpty();
        }
    }

    /**
     * Only some outputs leave a {@code NodeMachine}, so no type says which ones its driver must apply. The simulator
     * knows them: it throws on any other, and its scenarios reach situations that few real nodes do.
     */
    @Test
    void realNodeAppliesEveryOutputThatTheSimulatorDoes() throws IOException {
        Path simulator = Path.of("../barrel-p2p-test/src/test/java/io/barrel/p2p/test");
        Set<String> simulated = outputsTestedIn(simulator.resolve("SimOutputs.java"));
        simulated.addAll(outputsTestedIn(simulator.resolve("SimProtocols.java")));
        // Of a simulation of HyParView alone.
        simulated.remove("MembershipOutput.Emit");

        assertThat(simulated).hasSizeGreaterThan(20);
        assertThat(outputsTestedIn(Path.of("src/main/java/io/barrel/p2p/internal/runtime/engine/NodeDriver.java")))
                .containsAll(simulated);
    }

    private static Set<String> outputsTestedIn(Path source) throws IOException {
        return Pattern.compile("instanceof (\\w+Output[.\\w]*)")
                .matcher(Files.readString(source))
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "if (shape instanceof Dot) { a(); } else if (shape instanceof Line) { b(); }",
                "if (shape instanceof Dot) { a(); } else if (shape instanceof Shape.Line line) { b(); } else { c(); }",
                "if (shape instanceof Dot) { return; } if (shape instanceof Line) { return; } c();",
                "if (shape instanceof Dot) { a(); } else if (shape instanceof Line) { b(); } others.accept(shape);",
                "int i = shape instanceof Dot ? 1 : shape instanceof Line ? 2 : 3;",
                "switch (i) { case 1: if (shape instanceof Dot) { a(); } else if (shape instanceof Line) { b(); } }",
                "shapes.forEach(each -> { if (each instanceof Dot) { a(); } else if (each instanceof Line) { b(); } });"
            })
    void nonExhaustiveDispatchIsFound(String statements) throws IOException {
        assertThat(withoutEnd(List.of(new Source(statements))))
                .singleElement()
                .asString()
                .startsWith("test.Shape.User:")
                .endsWith("without [test.Shape.Round.Circle]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "if (shape instanceof Dot) { a(); } else if (shape instanceof Line) { b(); } else { throw new"
                        + " E(shape); }",
                "if (shape instanceof Dot) { return; } if (shape instanceof Line) { return; } throw new E(shape);",
                "if (shape instanceof Dot || shape instanceof Line) { a(); }",
                "if (shape instanceof Dot) { a(); } else { b(); }",
                "if (shape instanceof Dot) { a(); } else if (shape instanceof Line) { b(); } else {"
                        + " others.accept(shape); }",
                "if (shape instanceof Dot) { return; } if (shape instanceof Line) { return; } others.accept(shape);",
                "if (any instanceof Dot) { a(); } else if (any instanceof Line) { b(); }"
            })
    void otherTypeTestsAreNotReported(String statements) throws IOException {
        assertThat(withoutEnd(List.of(new Source(statements)))).isEmpty();
    }

    /** Some statements about a shape. */
    private static final class Source extends SimpleJavaFileObject {

        private final String statements;

        Source(String statements) {
            super(URI.create("string:///test/Shape.java"), Kind.SOURCE);
            this.statements = statements;
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return """
                    package test;
                    sealed interface Shape {
                        record Dot() implements Shape {}
                        record Line() implements Shape {}
                        sealed interface Round extends Shape {
                            record Circle() implements Round {}
                        }
                        class User {
                            void use(Shape shape, Object any) {
                                %s
                            }
                        }
                    }
                    """.formatted(statements);
        }
    }
}
