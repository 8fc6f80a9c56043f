package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.error.NodeStartException;
import java.security.Security;
import java.util.ArrayList;
import java.util.List;

/** The modules of the JDK that every node needs, and that an image made with {@code jlink} may lack. */
public final class JavaModules {

    private static final List<String> REQUIRED = List.of("java.management", "java.sql");

    /** From this release on, elliptic curves are part of {@code java.base}. */
    private static final int EC_IN_BASE = 22;

    private JavaModules() {}

    /**
     * Checks the modules before any file is read: without elliptic curves, a sound key looks damaged.
     *
     * @param ellipticCurves whether the node makes its own certificate; any security provider may supply them
     * @throws NodeStartException {@code UNSUPPORTED_RUNTIME}, naming all that are missing
     */
    public static void require(boolean ellipticCurves) {
        List<String> missing = new ArrayList<>(REQUIRED);
        missing.removeIf(name -> ModuleLayer.boot().findModule(name).isPresent());
        if (ellipticCurves && Security.getProviders("KeyFactory.EC") == null) {
            if (Runtime.version().feature() >= EC_IN_BASE
                    || ModuleLayer.boot().findModule("jdk.crypto.ec").isPresent()) {
                throw unsupported(
                        "No security provider of this Java runtime has elliptic curves, which TLS certificates need.",
                        "Add SunEC to the security providers in java.security.");
            }
            missing.add("jdk.crypto.ec");
        }
        if (!missing.isEmpty()) {
            throw unsupported(
                    "This Java runtime lacks the module" + (missing.size() == 1 ? " " : "s ")
                            + String.join(", ", missing) + ".",
                    "Add " + String.join(",", missing) + " to --add-modules of jlink, or use a full JRE.");
        }
    }

    private static NodeStartException unsupported(String problem, String remedy) {
        return new NodeStartException(NodeStartException.Kind.UNSUPPORTED_RUNTIME, problem, remedy, null);
    }
}
