package io.barrel.p2p;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.JavaModifier.PUBLIC;
import static com.tngtech.archunit.core.domain.JavaModifier.SYNTHETIC;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.members;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import io.barrel.p2p.internal.base.InternalApi;
import java.io.File;
import java.io.IOException;
import java.io.ObjectInput;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** The layers of ARCHITECTURE.md, and what keeps the API and the state machines clean. */
@AnalyzeClasses(
        packages = "io.barrel.p2p",
        importOptions = {DoNotIncludeTests.class, ArchitectureTests.DoNotIncludeShaded.class})
class ArchitectureTests {

    private static final String ROOT = "io.barrel.p2p";
    private static final String INTERNAL = ROOT + ".internal";
    private static final String SHADED = INTERNAL + ".shaded";

    /** Leaves out relocated libraries. */
    static final class DoNotIncludeShaded implements ImportOption {

        @Override
        public boolean includes(Location location) {
            return !location.contains(SHADED.replace('.', '/'));
        }
    }

    /** The packages below {@code internal}, from the lowest layer to the highest. */
    private static final List<List<String>> LAYERS = List.of(
            List.of("base", "base.proto"),
            List.of("base.concurrent"),
            List.of("base.text"),
            List.of("base.problem"),
            List.of("base.error"),
            List.of("base.framing"),
            List.of("base.clock", "base.memory"),
            List.of("protocol"),
            List.of("protocol.handshake"),
            List.of("protocol.hyparview", "protocol.plumtree", "protocol.replica", "protocol.rpc", "protocol.relay"),
            List.of("protocol.swim", "protocol.stream"),
            List.of("state.scope"),
            List.of("state.service", "state.revocation", "state.claim"),
            List.of("state.task", "state.map", "state.eviction", "state.keyed"),
            List.of("state.job", "state.reminder"),
            List.of("state.schedule"),
            List.of("node"),
            List.of("io.disk"),
            List.of("io.keys", "io.link", "io.discovery", "io.storage"),
            List.of("io.quic", "io.address"),
            List.of("client"),
            List.of("client.lease"),
            List.of("client.gossip", "client.service", "client.stream", "client.leader", "client.shard"),
            List.of("client.schedule", "client.map", "client.cache", "client.keyed"),
            List.of("client.lock", "client.backup"),
            List.of("runtime.loop", "runtime.metrics"),
            List.of("runtime.delivery", "runtime.access", "runtime.link", "runtime.join", "runtime.storage"),
            List.of("runtime.engine"),
            List.of("runtime"));

    @ArchTest
    static final ArchRule layersPointDown = classes()
            .that()
            .resideInAPackage(INTERNAL + "..")
            .should(new ArchCondition<>("use their own package and lower layers only, also through documented types") {
                @Override
                public void check(JavaClass user, ConditionEvents events) {
                    for (JavaClass used : internalsUsedBy(user, new HashSet<>())) {
                        if (!mayUse(user.getPackageName(), used.getPackageName())) {
                            events.add(SimpleConditionEvent.violated(user, user.getName() + " uses " + used.getName()));
                        }
                    }
                }
            })
            .because("a reader who knows a layer need not know those above it");

    @ArchTest
    static final ArchRule engineDoesNotKnowTheDatabase = noClasses()
            .that()
            .resideInAPackage(INTERNAL + ".runtime.engine")
            .and()
            .doNotHaveSimpleName("NodeContext")
            .should()
            .dependOnClassesThat()
            .haveNameMatching(".*\\.(SharedStore(Config|Driver|View)?|StartupCheck)(\\$.*)?")
            .because("the context chooses a Durability once, and the engine uses that");

    /** A documented type has no layer: it stands for the internal classes that it uses. */
    private static Set<JavaClass> internalsUsedBy(JavaClass user, Set<JavaClass> visited) {
        Set<JavaClass> internals = new HashSet<>();
        for (Dependency dependency : user.getDirectDependenciesFromSelf()) {
            JavaClass used = dependency.getTargetClass().getBaseComponentType();
            if (!used.getName().startsWith(ROOT) || used.getName().startsWith(SHADED) || !visited.add(used)) {
                continue;
            }
            internals.addAll(isInternal(used) ? Set.of(used) : internalsUsedBy(used, visited));
        }
        return internals;
    }

    private static boolean isInternal(JavaClass type) {
        return type.getName().startsWith(INTERNAL);
    }

    /** Imports for Javadoc and of constants leave no dependency in a class file, so this reads the sources. */
    @Test
    void importsPointDown() throws IOException {
        Pattern reference = Pattern.compile("(" + Pattern.quote(INTERNAL) + "\\.(?!shaded)[a-z.]+)\\.[A-Z]");
        Path sources = Path.of("src/main/java");
        try (Stream<Path> files = Files.walk(sources.resolve(INTERNAL.replace('.', '/')))) {
            List<String> upward = new ArrayList<>();
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".java")).toList()) {
                String user = sources.relativize(file.getParent()).toString().replace(File.separatorChar, '.');
                reference
                        .matcher(Files.readString(file))
                        .results()
                        .filter(used -> !mayUse(user, used.group(1)))
                        .forEach(used -> upward.add(file + " refers to " + used.group(1)));
            }
            assertThat(upward).isEmpty();
        }
    }

    private static boolean mayUse(String userPackage, String usedPackage) {
        return usedPackage.equals(userPackage) || layer(usedPackage) < layer(userPackage);
    }

    private static int layer(String packageName) {
        String name = packageName.substring(INTERNAL.length() + 1);
        for (int layer = 0; layer < LAYERS.size(); layer++) {
            if (LAYERS.get(layer).contains(name)) {
                return layer;
            }
        }
        throw new AssertionError("The package " + name + " is in no layer: add it to LAYERS");
    }

    /** Java 17 has no exhaustive switch over a sealed type. Of two cases, one may be the {@code else}. */
    @ArchTest
    static final ArchRule everyCaseHasABranch = classes()
            .that()
            .areRecords()
            .and()
            .implement(describe(
                    "an internal sealed type with more than two cases",
                    (JavaClass type) -> isInternal(type)
                            && type.isSealed()
                            && type.getSubclasses().size() > 2))
            .should(ArchCondition.from(describe(
                    "be tested by instanceof",
                    (JavaClass type) ->
                            !type.getInstanceofChecksWithTypeOfSelf().isEmpty())))
            .because("a case without a branch fails only when it occurs");

    @ArchTest
    static final ArchRule apiExposesNoInternals = members()
            .that(describe(
                    "are API",
                    (JavaMember member) -> member.getModifiers().contains(PUBLIC)
                            && !member.getModifiers().contains(SYNTHETIC)
                            && isApi(member.getOwner())
                            && !member.isAnnotatedWith(InternalApi.class)))
            .should(ArchCondition.from(describe(
                    "take and return documented types only",
                    (JavaMember member) ->
                            member.getAllInvolvedRawTypes().stream().noneMatch(ArchitectureTests::isInternal))))
            .because("what a documented method takes or returns is API too");

    private static boolean isApi(JavaClass type) {
        return !isInternal(type)
                && type.getModifiers().contains(PUBLIC)
                && !type.isAnnotatedWith(Deprecated.class)
                && type.getEnclosingClass().map(ArchitectureTests::isApi).orElse(true);
    }

    @ArchTest
    static final ArchRule loggersKeepTheirNames = noClasses()
            .that()
            .resideInAPackage(INTERNAL + "..")
            .should()
            .callMethod(LoggerFactory.class, "getLogger", Class.class)
            .because("users set levels by logger name, and an internal class may move");

    @ArchTest
    static final ArchRule nettyStaysInOnePackage = noClasses()
            .that()
            .resideOutsideOfPackage(INTERNAL + ".io.quic..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.netty..")
            .because("barrel-p2p-netty-quic compiles that package alone for the other QUIC codec");

    @ArchTest
    static final ArchRule librariesAreTheRelocatedOnes = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("com.google.protobuf..", "org.bouncycastle..", "tools.jackson..")
            .because("the application may have another version, or none");

    @ArchTest
    static final ArchRule coreKnowsNoSpring = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.springframework..", "com.fasterxml..", "tools.jackson..")
            .because("the engine serves plain Java too");

    @ArchTest
    static final ArchRule generatedClassesStayBehindCodecs = classes()
            .that()
            .resideInAPackage(INTERNAL + ".base.proto..")
            .should()
            .onlyBeAccessed()
            .byClassesThat()
            .haveNameMatching(".*Codec(\\$.*)?|.*base\\.proto\\..*")
            .because("state machines and users see records only");

    @ArchTest
    static final ArchRule messagesHaveNoMapFields = noClasses()
            .should()
            .dependOnClassesThat()
            .haveFullyQualifiedName(SHADED + ".protobuf.MapField")
            .because("a map field builds descriptors on the loop, for 0.1 s; use Pair of session.proto");

    @ArchTest
    static final ArchRule nothingIsDecompressed = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("java.util.zip..", "java.util.jar..", "io.netty.handler.codec.compression..")
            .because("a few bytes of a peer must not become many");

    @ArchTest
    static final ArchRule nothingIsDeserialized = noClasses()
            .should()
            .dependOnClassesThat()
            .areAssignableTo(ObjectInput.class)
            .because("a peer's bytes must not choose classes");

    /** What runs under virtual time. Backups do not: they write files. */
    private static final DescribedPredicate<JavaClass> MACHINES = resideInAnyPackage(
                    INTERNAL + ".protocol..", INTERNAL + ".state..", INTERNAL + ".node..", INTERNAL + ".client..")
            .and(resideOutsideOfPackage(INTERNAL + ".client.backup"));

    @ArchTest
    static final ArchRule machinesUseNoFiles = noClasses()
            .that(MACHINES)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(INTERNAL + ".io.disk..", "java.nio.file..")
            .because("they block on nothing, and the simulator runs thousands of them");

    @ArchTest
    static final ArchRule protocolsReadNoClock = noClasses()
            .that(MACHINES)
            .should()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(System.class, "nanoTime")
            .orShould()
            .callMethod(Math.class, "random")
            .because("the same classes run under virtual time");

    @ArchTest
    static final ArchRule nothingRunsOnTheCommonPool = noClasses()
            .should()
            .callMethodWhere(
                    target(owner(equivalentTo(CompletableFuture.class))).and(target(nameMatching(".*Async"))))
            .because("on two cores the common pool starts a thread per stage (measured: ten times slower)");
}
