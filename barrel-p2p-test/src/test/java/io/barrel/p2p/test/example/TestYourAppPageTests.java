package io.barrel.p2p.test.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Holds docs/guide/12-testing.md and test-kit.md to what runs here. */
class TestYourAppPageTests {

    private static final Path PAGE = Path.of("../docs/guide/12-testing.md");

    @Test
    void exampleIsTheOneThatRunsHere() throws IOException {
        String source = Files.readString(Path.of("src/test/java/io/barrel/p2p/test/example/CrashTests.java"));

        assertThat(Files.readString(Path.of("../docs/how-to/test-kit.md")))
                .contains("```java\n" + source.substring(source.indexOf("import ")) + "```");
    }

    @Test
    void dependencyIsThisModule() throws IOException {
        String xml = first("```xml\n(.*?)```", Files.readString(PAGE)).group(1);
        String pom = Files.readString(Path.of("pom.xml"));

        assertThat(pom).contains(element(xml, "artifactId"), element(xml, "groupId"));
    }

    private static String element(String xml, String name) {
        return first("<" + name + ">.*</" + name + ">", xml).group();
    }

    private static Matcher first(String regex, String text) {
        Matcher matcher = Pattern.compile(regex, Pattern.DOTALL).matcher(text);
        assertThat(matcher.find()).as(regex).isTrue();
        return matcher;
    }
}
