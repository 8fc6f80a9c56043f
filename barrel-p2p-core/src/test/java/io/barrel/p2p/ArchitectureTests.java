package io.barrel.p2p;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.io.ObjectInput;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The layers of the core (docs/decisions.md): a package uses only packages of lower layers, and there are no cycles.
 */
@AnalyzeClasses(
        packages = "io.barrel.p2p",
        importOptions = {DoNotIncludeTests.class, ArchitectureTests.DoNotIncludeShaded.class})
class ArchitectureTests {

    private static final String HOUSE = "io.barrel.p2p";
    private static final String FACADE = "";
    private static final String SHADED = HOUSE + ".shaded";

    /** Relocated libraries are not ours to judge. */
    static final class DoNotIncludeShaded implements ImportOption {

        @Override
        public boolean includes(Location location) {
            return !location.contains(SHADED.replace('.', '/'));
        }
    }

    /**
     * From the lowest to the highest. A class uses its own package and those on lower floors, and no others. What has to do with networks
     * is above the machines, so that these cannot use it. The one exception: the engine reads {@link BarrelP2pConfig}.
     */
    private static final List<List<String>> FLOORS = List.of(
            List.of("text", "concurrent"),
            List.of("error", "wire"),
            List.of("clock", "event", "path", "memory", "machine"),
            List.of("disk"),
            List.of("security"),
            List.of("membership", "gossip", "relay", "replica", "messaging"),
            List.of("scope", "capability"),
            List.of("roster", "revocation", "service", "claim", "stream"),
            List.of("leader", "shard", "schedule", "map", "cache"),
            List.of("lock"),
            List.of("node"),
            List.of("transport", "discovery"),
            List.of("transport.quic", "address", "loop", "metrics"),
            List.of("contacts", "access", "delivery", "links", "store", "file"),
            List.of("backup"),
            List.of("engine"),
            List.of(FACADE));

    @ArchTest
    static final ArchRule floorsPointDown = classes()
            .should(new ArchCondition<>("use their own package and lower floors only") {
                @Override
                public void check(JavaClass user, ConditionEvents events) {
                    String room = room(user);
                    for (Dependency dependency : user.getDirectDependenciesFromSelf()) {
                        JavaClass used = dependency.getTargetClass().getBaseComponentType();
                        if (used.getPackageName().startsWith(HOUSE)
                                && !used.getPackageName().startsWith(SHADED)
                                && !room(used).equals(room)
                                && !(room.equals("engine") && used.isEquivalentTo(BarrelP2pConfig.class))
                                && floor(room(used)) >= floor(room)) {
                            events.add(SimpleConditionEvent.violated(user, dependency.getDescription()));
                        }
                    }
                }
            })
            .because("a reader who knows a floor need not know those above it");

    /** The package that a class counts to: one of {@link #FLOORS}. */
    private static String room(JavaClass type) {
        String name = type.getPackageName().equals(HOUSE)
                ? FACADE
                : type.getPackageName().substring(HOUSE.length() + 1);
        return name.equals("wire.proto") ? "wire" : name;
    }

    private static int floor(String room) {
        for (int floor = 0; floor < FLOORS.size(); floor++) {
            if (FLOORS.get(floor).contains(room)) {
                return floor;
            }
        }
        throw new AssertionError("The package " + room + " is on no floor: add it to FLOORS");
    }

    @ArchTest
    static final ArchRule nettyStaysInOneRoom = noClasses()
            .that()
            .resideOutsideOfPackage("io.barrel.p2p.transport.quic..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.netty..")
            .because("barrel-p2p-netty-quic compiles that package alone for the other QUIC codec");

    @ArchTest
    static final ArchRule protocolBuffersAreTheRelocatedOnes = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAPackage("com.google.protobuf..")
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
            .resideInAPackage("io.barrel.p2p.internal.base.proto..")
            .should()
            .onlyBeAccessed()
            .byClassesThat()
            .haveNameMatching(".*Codec(\\$.*)?|.*wire\\.proto\\..*")
            .because("state machines and users see records only");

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

    /** The packages of state machines: from the protocols up to the node that wires them. */
    private static final String[] MACHINES = FLOORS.subList(floor("membership"), floor("node") + 1).stream()
            .flatMap(List::stream)
            .map(room -> HOUSE + "." + room + "..")
            .toArray(String[]::new);

    @ArchTest
    static final ArchRule machinesUseNoFiles = noClasses()
            .that()
            .resideInAnyPackage(MACHINES)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.barrel.p2p.disk..", "java.nio.file..")
            .because("they block on nothing, and the simulator runs thousands of them");

    @ArchTest
    static final ArchRule protocolsReadNoClock = noClasses()
            .that()
            .resideInAnyPackage(MACHINES)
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
