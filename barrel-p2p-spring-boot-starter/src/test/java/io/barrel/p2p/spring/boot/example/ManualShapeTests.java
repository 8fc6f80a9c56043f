package io.barrel.p2p.spring.boot.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The manual describes the present release. */
class ManualShapeTests {

    private static final Pattern RELEASE = Pattern.compile("99ba390|e3651f1");

    /** CONTRIBUTING.md may name them too, because the directories of the compatibility checks have these names. */
    @Test
    void onlyUpgradingAndTheChangelogNameReleasesByCommit() throws IOException {
        List<String> naming = Page.all().entrySet().stream()
                .filter(page -> RELEASE.matcher(page.getValue().text()).find())
                .map(Map.Entry::getKey)
                .filter(page -> !page.equals("CONTRIBUTING.md"))
                .toList();

        assertThat(naming).containsExactlyInAnyOrder("CHANGELOG.md", "docs/upgrading.md");
    }
}
