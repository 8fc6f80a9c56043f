package io.barrel.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.security.Provider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the build keeps of Bouncy Castle and Jackson. */
class RelocatedLibrariesTests {

    private static final String SHADED = "io.barrel.p2p.internal.shaded";

    private static final JavaClasses KEPT =
            new ClassFileImporter().importPackages(SHADED + ".bouncycastle", SHADED + ".jackson");

    /** The compiler checks only the classes that our sources name. */
    @Test
    void keptClassesNeedOnlyEachOtherAndTheJdk() {
        assertThat(KEPT.contain(SHADED + ".bouncycastle.math.ec.rfc8032.Ed25519"))
                .isTrue();
        assertThat(KEPT.contain(SHADED + ".jackson.core.json.ReaderBasedJsonParser"))
                .isTrue();
        assertThat(KEPT.stream()
                        .flatMap(kept -> kept.getDirectDependenciesFromSelf().stream())
                        .map(dependency -> dependency.getTargetClass().getBaseComponentType())
                        .filter(needed -> !needed.isPrimitive())
                        .map(JavaClass::getName)
                        .filter(name -> !name.matches("javax?\\..*") && !KEPT.contain(name))
                        .distinct())
                .isEmpty();
    }

    @Test
    void noProviderIsKept() {
        assertThat(KEPT).isNotEmpty().noneMatch(kept -> kept.isAssignableTo(Provider.class));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/org/bouncycastle/LICENSE.class", "/tools/jackson/core/JsonParser.class"})
    void nodesOfTheTestsRunWithoutTheOriginal(String original) {
        assertThat(getClass().getResource(original)).isNull();
    }
}
