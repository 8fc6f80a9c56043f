package io.barrel.p2p.spring.boot.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.asm.AnnotationVisitor;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.FieldVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.util.StringUtils;

/**
 * What programs compiled against the last release have taken from it, and japicmp does not compare: values of
 * constants, which the compiler copies, and where an annotation may stand and which attributes it needs.
 */
class ReleasedApiTests {

    @Test
    void constantsAndAnnotationsAreAsTheyWere() throws IOException {
        Facts released = new Facts();
        Facts today = new Facts();
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(Page.PROJECT.resolve("src/released/api"), "*.jar")) {
            for (Path file : jars) {
                read(file, released, today);
            }
        }
        for (String removal : removals()) {
            Predicate<String> removed =
                    Pattern.compile("^" + Pattern.quote(removal) + "[ #$]").asPredicate();
            released.given.removeIf(removed);
            today.needed.removeIf(removed);
        }

        assertThat(released.given).hasSizeGreaterThan(20);
        assertThat(today.given).containsAll(released.given);
        assertThat(released.needed).containsAll(today.needed);
    }

    private static String[] removals() throws IOException {
        String pom = Files.readString(Page.PROJECT.resolve("pom.xml"));
        return StringUtils.tokenizeToStringArray(pom.split("</?released.removals>", -1)[1], ";");
    }

    private static void read(Path file, Facts released, Facts today) throws IOException {
        try (JarFile jar = new JarFile(file.toFile())) {
            for (JarEntry entry : Collections.list(jar.entries())) {
                try (InputStream old = jar.getInputStream(entry);
                        InputStream present = ReleasedApiTests.class.getResourceAsStream("/" + entry.getName())) {
                    new ClassReader(old).accept(released, 0);
                    // japicmp reports a class that is gone.
                    if (present != null) {
                        new ClassReader(present).accept(today, ClassReader.SKIP_CODE);
                    }
                }
            }
        }
    }

    /**
     * Of all classes it visits: what each gives to a program, and what it needs from it. A fact begins with the name
     * that the list of removals would have.
     */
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
                given.add(type + "#" + name + " = " + value);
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
            String attribute = type + "#" + name + "() is required";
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
                    given.add(type + " on " + value);
                }
            };
        }
    }
}
