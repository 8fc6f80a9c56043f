import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import jdk.internal.org.objectweb.asm.ClassReader;
import jdk.internal.org.objectweb.asm.ClassWriter;
import jdk.internal.org.objectweb.asm.Opcodes;
import jdk.internal.org.objectweb.asm.tree.AnnotationNode;
import jdk.internal.org.objectweb.asm.tree.ClassNode;
import jdk.internal.org.objectweb.asm.tree.FieldNode;
import jdk.internal.org.objectweb.asm.tree.InnerClassNode;
import jdk.internal.org.objectweb.asm.tree.MethodNode;

/**
 * Extracts from the published jars of a release what later builds are tested against. The script beside it runs it,
 * and it replaces these files:
 *
 * <pre>
 * api/ARTIFACT.jar   the documented API without code: what programs were compiled with
 * core.jar.gz        the core without debug information: runs as a node of the release
 * netty-quic.jar.gz  the same for the maintained codec, which works only with the core of its release
 * starter.jar.gz     the starter without its console: runs with that core as an application of the release
 * </pre>
 */
final class Keep {

    private static final List<String> ARTIFACTS =
            List.of("barrel-p2p-core", "barrel-p2p-spring-boot-starter", "barrel-p2p-test");

    /** A row of the page's tables of packages: name, tier, types. */
    private static final Pattern ROW = Pattern.compile("\\| `(io\\.barrel[\\w.]+)` \\| (\\w+) \\|(.*)\\|");

    private static final Pattern NAMED = Pattern.compile("`(\\w+)`");

    /** A type of ours in a descriptor or in a generic signature, where a dot may precede the name of a nested one. */
    private static final Pattern OURS = Pattern.compile("L(io/barrel/[\\w/$]+)");

    /** The files of a jar that are read when it runs. */
    private static final Pattern NEEDED = Pattern.compile("io/|META-INF/(spring|services)");

    /** Marks a public member that is not API. */
    private static final String INTERNAL_API = "Lio/barrel/p2p/internal/base/InternalApi;";

    /** Types of a package that are documented; none: all that are public. */
    private final Map<String, Set<String>> documented = new HashMap<>();

    /** Arguments: the page that names the documented types, the directory of the jars, the directory to write. */
    public static void main(String[] arguments) throws IOException {
        Keep keep = new Keep(Path.of(arguments[0]));
        Path jars = Path.of(arguments[1]);
        Path kept = Path.of(arguments[2]);
        Files.createDirectories(kept.resolve("api"));
        for (String artifact : ARTIFACTS) {
            Map<String, byte[]> api = new TreeMap<>();
            keep.api(classes(jar(jars, artifact))).forEach((name, type) -> api.put(name + ".class", bytes(type)));
            write(api, 9, Files.newOutputStream(kept.resolve("api/" + artifact + ".jar")));
        }
        for (String module : List.of("core", "netty-quic")) {
            Map<String, byte[]> code = files(jar(jars, "barrel-p2p-" + module));
            code.replaceAll((name, file) -> name.endsWith(".class") ? bytes(node(file, 0)) : file);
            compress(code, kept.resolve(module + ".jar.gz"));
        }
        // Spring needs the names of parameters, which count as debug information.
        Map<String, byte[]> starter = files(jar(jars, ARTIFACTS.get(1)));
        starter.keySet().removeIf(name -> name.contains("/console/"));
        compress(starter, kept.resolve("starter.jar.gz"));
    }

    /** Compressed as a whole it is half as large as a jar, which compresses each class alone. */
    private static void compress(Map<String, byte[]> files, Path target) throws IOException {
        write(files, 0, new GZIPOutputStream(Files.newOutputStream(target)));
    }

    private Keep(Path page) throws IOException {
        for (String line : Files.readAllLines(page)) {
            Matcher row = ROW.matcher(line);
            if (row.matches() && !row.group(2).equals("internal")) {
                documented.put(
                        row.group(1).replace('.', '/'),
                        NAMED.matcher(row.group(3))
                                .results()
                                .map((MatchResult type) -> type.group(1))
                                .collect(Collectors.toSet()));
            }
        }
    }

    /** The published jar of an artifact, below the directory. */
    private static Path jar(Path directory, String artifact) throws IOException {
        Pattern name = Pattern.compile(artifact + "-\\d[\\w.-]*(?<!-sources|-javadoc)\\.jar");
        try (var files = Files.find(
                directory,
                3,
                (file, is) -> name.matcher(file.getFileName().toString()).matches())) {
            return files.findFirst()
                    .orElseThrow(() -> new IOException("No jar of " + artifact + " below " + directory));
        }
    }

    private static Map<String, byte[]> files(Path jar) throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        try (ZipFile file = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : (Iterable<ZipEntry>) file.stream().map(ZipEntry.class::cast)::iterator) {
                if (NEEDED.matcher(entry.getName()).lookingAt() && !entry.isDirectory()) {
                    files.put(entry.getName(), file.getInputStream(entry).readAllBytes());
                }
            }
        }
        return files;
    }

    private static Map<String, ClassNode> classes(Path jar) throws IOException {
        Map<String, ClassNode> classes = new HashMap<>();
        files(jar).forEach((name, file) -> {
            if (name.endsWith(".class") && !name.endsWith("-info.class")) {
                ClassNode type = node(file, ClassReader.SKIP_CODE);
                type.fields.removeIf(field -> isInternal(field.invisibleAnnotations));
                type.methods.removeIf(method -> isInternal(method.invisibleAnnotations));
                classes.put(type.name, type);
            }
        });
        return classes;
    }

    private static boolean isInternal(List<AnnotationNode> annotations) {
        return annotations != null && annotations.stream().anyMatch(annotation -> annotation.desc.equals(INTERNAL_API));
    }

    private static ClassNode node(byte[] file, int without) {
        ClassNode type = new ClassNode();
        new ClassReader(file).accept(type, ClassReader.SKIP_DEBUG | without);
        return type;
    }

    /** The documented types, and all of the same jar that a program gets hold of through them. */
    private Map<String, ClassNode> api(Map<String, ClassNode> classes) {
        Map<String, ClassNode> api = new TreeMap<>();
        Deque<String> next = new ArrayDeque<>();
        classes.values().stream().filter(this::isDocumented).forEach(type -> next.add(type.name));
        while (!next.isEmpty()) {
            ClassNode type = classes.get(next.remove());
            if (type != null && api.put(type.name, type) == null) {
                next.addAll(reachable(type));
            }
        }
        return api;
    }

    private boolean isDocumented(ClassNode type) {
        int slash = type.name.lastIndexOf('/');
        String name = type.name.substring(slash + 1);
        Set<String> types = documented.get(type.name.substring(0, slash));
        return types != null
                && !name.contains("$")
                && isVisible(type.access)
                && (types.isEmpty() || types.contains(name));
    }

    private static Set<String> reachable(ClassNode type) {
        Set<String> names = new TreeSet<>(type.interfaces);
        names.add(type.superName);
        for (InnerClassNode nested : type.innerClasses) {
            if (type.name.equals(nested.outerName) && isVisible(nested.access)) {
                names.add(nested.name);
            }
        }
        StringBuilder signatures = new StringBuilder().append(type.signature);
        for (FieldNode field : type.fields) {
            if (isVisible(field.access)) {
                signatures.append(field.desc).append(field.signature);
            }
        }
        for (MethodNode method : type.methods) {
            if (isVisible(method.access)) {
                signatures.append(method.desc).append(method.signature);
                names.addAll(method.exceptions);
            }
        }
        OURS.matcher(signatures).results().forEach(match -> names.add(match.group(1)));
        names.removeIf(name -> name.contains("/internal/"));
        return names;
    }

    private static boolean isVisible(int access) {
        return (access & (Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED)) != 0 && (access & Opcodes.ACC_SYNTHETIC) == 0;
    }

    private static byte[] bytes(ClassNode type) {
        ClassWriter bytes = new ClassWriter(0);
        type.accept(bytes);
        return bytes.toByteArray();
    }

    private static void write(Map<String, byte[]> files, int level, OutputStream out) throws IOException {
        try (ZipOutputStream jar = new ZipOutputStream(out)) {
            jar.setLevel(level);
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                ZipEntry entry = new ZipEntry(file.getKey());
                entry.setTime(0);
                jar.putNextEntry(entry);
                jar.write(file.getValue());
            }
        }
    }
}
