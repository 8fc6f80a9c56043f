package io.barrel.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.security.Provider;
import org.junit.jupiter.api.Test;

/** What the build keeps of Bouncy Castle. */
class RelocatedBouncyCastleTests {

    private static final String RELOCATED = "io.barrel.p2p.internal.shaded.bouncycastle";

    private static final JavaClasses KEPT = new ClassFileImporter().importPackages(RELOCATED);

    /** The compiler checks only the classes that our sources name. */
    @Test
    void keptClassesNeedOnlyEachOtherAndTheJdk() {
        assertThat(KEPT.contain(RELOCATED + ".math.ec.rfc8032.Ed25519")).isTrue();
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

    @Test
    void nodesOfTheTestsRunWithoutTheOriginal() {
        assertThat(getClass().getResource("/org/bouncycastle/LICENSE.class")).isNull();
    }
}
