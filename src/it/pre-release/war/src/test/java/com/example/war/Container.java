package com.example.war;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.ref.WeakReference;
import java.lang.runtime.ObjectMethods;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.apache.catalina.Context;
import org.apache.catalina.Lifecycle;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.core.JreMemoryLeakPreventionListener;
import org.apache.catalina.core.StandardContext;
import org.apache.catalina.startup.ContextConfig;
import org.apache.catalina.startup.Tomcat;

/**
 * A process with Tomcat and nothing of the application. Like Tomcat's manager, it deploys and undeploys on request
 * threads. Unlike a default installation, it never renews those threads, so that a thread-local value stays where it
 * was left.
 */
public final class Container extends HttpServlet {

    private static final String PATH = "/shop";

    /** Tomcat's threads, and the JDK's pool that waits for child processes: sqlite-jdbc runs {@code uname}. */
    private static final String OTHERS_THREADS = "http-nio-.*|Catalina-.*|process reaper.*";

    private final Tomcat tomcat;
    private final String war;
    private final List<WeakReference<ClassLoader>> loaders = new CopyOnWriteArrayList<>();
    private volatile Set<Long> before = Set.of();

    private Container(Tomcat tomcat, String war) {
        this.tomcat = tomcat;
        this.war = war;
    }

    /** Takes the HTTP port, Tomcat's directory and the WAR. */
    public static void main(String[] args) throws LifecycleException {
        Tomcat tomcat = new Tomcat();
        tomcat.setPort(Integer.parseInt(args[0]));
        tomcat.setBaseDir(args[1]);
        tomcat.getConnector().setProperty("address", "127.0.0.1");
        tomcat.getConnector().setProperty("maxThreads", "4");
        // Tomcat reports its own background thread as a leak if that visits an application while it stops.
        tomcat.getEngine().setBackgroundProcessorDelay(-1);
        tomcat.getServer().addLifecycleListener(new JreMemoryLeakPreventionListener());
        Context root = tomcat.addContext("", null);
        Tomcat.addServlet(root, "manager", new Container(tomcat, args[2])).addMapping("/*");
        tomcat.start();
        tomcat.getServer().await();
    }

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String answer = switch (request.getPathInfo()) {
            case "/deploy" -> deploy(request);
            case "/undeploy" -> undeploy();
            case "/loaders" -> retainedLoaders();
            default -> "";
        };
        response.getWriter().write(answer);
    }

    /** The parameters of the request become properties of the application. */
    private String deploy(HttpServletRequest request) {
        before = Thread.getAllStackTraces().keySet().stream().map(Thread::getId).collect(Collectors.toSet());
        StandardContext context = new StandardContext();
        context.setPath(PATH);
        context.setDocBase(war);
        request.getParameterMap().forEach((name, values) -> context.addParameter(name, values[0]));
        ContextConfig config = new ContextConfig();
        config.setDefaultWebXml(tomcat.noDefaultWebXmlPath());
        context.addLifecycleListener(config);
        context.addLifecycleListener(event -> {
            if (event.getType().equals(Lifecycle.CONFIGURE_START_EVENT)) {
                loaders.add(new WeakReference<>(context.getLoader().getClassLoader()));
            }
        });
        try {
            tomcat.getHost().addChild(context);
        } catch (IllegalStateException e) {
            log("The application did not start", e);
        }
        return context.getState().isAvailable() ? "started" : "failed";
    }

    /** Returns the names of the threads that were started since the deployment and are still alive. */
    private String undeploy() {
        tomcat.getHost().removeChild(tomcat.getHost().findChild(PATH));
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !before.contains(thread.getId()))
                .map(Thread::getName)
                .filter(name -> !name.matches(OTHERS_THREADS))
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private String retainedLoaders() {
        evictRecordCaches();
        System.gc();
        return String.valueOf(loaders.stream().filter(loader -> !loader.refersTo(null)).count());
    }

    /**
     * Java 17 remembers the last record class whose methods it has linked (JDK-8078641), with or without a node. That
     * pins one class loader until the next deployment; here a record of this class loader takes its place.
     */
    private static void evictRecordCaches() {
        record Other(String component) {}
        try {
            Lookup lookup = MethodHandles.lookup();
            MethodHandle getter = lookup.findGetter(Other.class, "component", String.class);
            for (String method : List.of("equals", "hashCode", "toString")) {
                ObjectMethods.bootstrap(lookup, method, MethodHandle.class, Other.class, "component", getter);
            }
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
