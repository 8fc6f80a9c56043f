package io.barrel.p2p.spring.boot.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Enumeration;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.asm.AnnotationVisitor;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.FieldVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;

/**
 * What programs compiled against a release have taken from it, and japicmp does not compare: values of constants, which
 * the compiler copies, and where an annotation may stand and which attributes it needs.
 */
class ReleasedApiTests {

    /** In the API of release 2 only as the element of a list that the deprecated {@code StoreStatus.opened} takes. */
    private static final String NOT_DOCUMENTED = "io/barrel/p2p/replica/ReplicaEntry.class";

    @ParameterizedTest
    @ValueSource(strings = {"99ba390", "e3651f1", "1538250", "3bbcb1f", "673e330", "43d6d32", "a748a56", "d4555cd"})
    void constantsAndAnnotationsAreAsTheyWere(String release) throws IOException {
        Facts released = new Facts();
        Facts today = new Facts();
        Path api = Page.PROJECT.resolve("src/released/" + release + "/api");
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(api, "*.jar")) {
            for (Path file : jars) {
                read(file, released, today);
            }
        }

        assertThat(released.given).hasSizeGreaterThan(20);
        assertThat(today.given).containsAll(released.given);
        assertThat(released.needed).containsAll(today.needed);
    }

    private static void read(Path file, Facts released, Facts today) throws IOException {
        try (JarFile jar = new JarFile(file.toFile())) {
            for (Enumeration<JarEntry> entries = jar.entries(); entries.hasMoreElements(); ) {
                JarEntry entry = entries.nextElement();
                if (entry.getName().equals(NOT_DOCUMENTED)) {
                    continue;
                }
                try (InputStream old = jar.getInputStream(entry);
                        InputStream present = ReleasedApiTests.class.getResourceAsStream("/" + entry.getName())) {
                    new ClassReader(old).accept(released, 0);
                    assertThat(present).as(entry.getName()).isNotNull();
                    new ClassReader(present).accept(today, ClassReader.SKIP_CODE);
                }
            }
        }
    }

    /** Of all classes it visits: what each gives to a program, and what it needs from it. */
    private static final class Facts extends ClassVisitor {

        final Set<String> given = new TreeSet<>();
        final Set<String> needed = new TreeSet<>();
        private String type = "";
        private boolean annotation;

        Facts() {
            super(Opcodes.ASM9);
        }

        @Override
        public void visit(
                int version,
                int access,
                String name,
                @Nullable String signature,
                @Nullable String parent,
                String @Nullable [] interfaces) {
            type = name.replace('/', '.');
            annotation = (access & Opcodes.ACC_ANNOTATION) != 0;
        }

        @Override
        public @Nullable FieldVisitor visitField(
                int access, String name, String descriptor, @Nullable String signature, @Nullable Object value) {
            if (value != null && (access & (Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED)) != 0) {
                given.add(type + "." + name + " = " + value);
            }
            return null;
        }

        @Override
        public @Nullable MethodVisitor visitMethod(
                int access,
                String name,
                String descriptor,
                @Nullable String signature,
                String @Nullable [] exceptions) {
            if (!annotation) {
                return null;
            }
            String attribute = "@" + type + "." + name;
            needed.add(attribute);
            return new MethodVisitor(Opcodes.ASM9) {

                @Override
                public @Nullable AnnotationVisitor visitAnnotationDefault() {
                    needed.remove(attribute);
                    return null;
                }
            };
        }

        @Override
        public @Nullable AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
            if (!descriptor.equals("Ljava/lang/annotation/Target;")) {
                return null;
            }
            return new AnnotationVisitor(Opcodes.ASM9) {

                @Override
                public AnnotationVisitor visitArray(String name) {
                    return this;
                }

                @Override
                public void visitEnum(String name, String descriptor, String value) {
                    given.add("@" + type + " on " + value);
                }
            };
        }
    }
}
