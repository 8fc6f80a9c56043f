package io.barrel.p2p.test;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/**
 * Loads the project's classes again, and counts the calls and loop iterations of each method of the library. Unlike a
 * time, these counts depend neither on the machine nor on its load. Not thread-safe.
 */
public final class WorkCounter extends ClassLoader {

    private static final List<String> METHODS = new ArrayList<>();
    private static final long[] COUNTS = new long[1 << 16];

    WorkCounter() {
        super(WorkCounter.class.getClassLoader());
    }

    /** Called by the instrumented code. */
    public static void count(int method) {
        COUNTS[method]++;
    }

    /** The counts since the last call, by class and method. */
    public static Map<String, Long> poll() {
        Map<String, Long> counts = new HashMap<>();
        for (int method = 0; method < METHODS.size(); method++) {
            counts.merge(METHODS.get(method), COUNTS[method], Long::sum);
            COUNTS[method] = 0;
        }
        return counts;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("io.barrel.p2p.") || name.equals(WorkCounter.class.getName())) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        if (loaded != null) {
            return loaded;
        }
        try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            boolean isCounted = !name.startsWith("io.barrel.p2p.test.") && !name.contains(".shaded.");
            byte[] code = isCounted ? instrument(name, in.readAllBytes()) : in.readAllBytes();
            return defineClass(name, code, 0, code.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private static byte[] instrument(String type, byte[] code) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        ClassVisitor visitor = new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(
                    int access, String name, String descriptor, String signature, String[] exceptions) {
                METHODS.add(type.substring(type.lastIndexOf('.') + 1) + "." + name);
                return new CountingVisitor(
                        super.visitMethod(access, name, descriptor, signature, exceptions), METHODS.size() - 1);
            }
        };
        new ClassReader(code).accept(visitor, 0);
        return writer.toByteArray();
    }

    /** Counts at the start of a method, and at each jump backwards. */
    private static final class CountingVisitor extends MethodVisitor {
        private final int method;
        private final Set<Label> passed = new HashSet<>();

        CountingVisitor(MethodVisitor next, int method) {
            super(Opcodes.ASM9, next);
            this.method = method;
        }

        @Override
        public void visitCode() {
            super.visitCode();
            insertCount();
        }

        @Override
        public void visitLabel(Label label) {
            passed.add(label);
            super.visitLabel(label);
        }

        @Override
        public void visitJumpInsn(int opcode, Label target) {
            if (passed.contains(target)) {
                insertCount();
            }
            super.visitJumpInsn(opcode, target);
        }

        private void insertCount() {
            super.visitLdcInsn(method);
            super.visitMethodInsn(
                    Opcodes.INVOKESTATIC, Type.getInternalName(WorkCounter.class), "count", "(I)V", false);
        }
    }
}
