package io.barrel.p2p.spring.boot.internal.method;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.Handle;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.util.ClassUtil;

/**
 * Which fields of a class its methods read, as its class files show. Names do not tell that: {@code getAmount()} may
 * return {@code cents}. Does not change after its construction.
 */
final class FieldReads {

    private final Set<String> owners;
    private final Set<Class<?>> known = new HashSet<>();

    /** By the name and descriptor of a method: the fields that it reads, and the methods that it calls. */
    private final Map<String, Set<String>> uses = new HashMap<>();

    FieldReads(Class<?> type) {
        List<Class<?>> hierarchy = new ArrayList<>(ClassUtils.getAllInterfacesForClassAsSet(type));
        hierarchy.addAll(ClassUtil.findRawSuperTypes(type, null, true));
        this.owners = hierarchy.stream().map(Type::getInternalName).collect(Collectors.toSet());
        hierarchy.stream()
                .distinct()
                .filter(each -> !ClassUtil.isJDKClass(each))
                .forEach(this::read);
    }

    private void read(Class<?> type) {
        try (InputStream file = type.getResourceAsStream(ClassUtils.getClassFileName(type))) {
            if (file != null) {
                new ClassReader(file).accept(new Methods(), ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
                known.add(type);
            }
        } catch (IOException | IllegalArgumentException e) {
            PayloadCheck.logger.debug("The class file of {} cannot be read", type.getName(), e);
        }
    }

    /** Whether there is a class file, which a generated class and a native image lack. */
    boolean isKnown(Class<?> type) {
        return known.contains(type);
    }

    /** The names of the fields that a method reads, also through other methods of the class. */
    Set<String> of(Method method) {
        Set<String> used = new HashSet<>();
        collect(method.getName() + Type.getMethodDescriptor(method), used);
        used.removeIf(name -> name.contains("("));
        return used;
    }

    private void collect(String member, Set<String> used) {
        if (used.add(member)) {
            uses.getOrDefault(member, Set.of()).forEach(next -> collect(next, used));
        }
    }

    private final class Methods extends ClassVisitor {

        Methods() {
            super(SpringAsmInfo.ASM_VERSION);
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] exceptions) {
            return new Body(uses.computeIfAbsent(name + descriptor, any -> new HashSet<>()));
        }
    }

    private final class Body extends MethodVisitor {

        private final Set<String> used;

        Body(Set<String> used) {
            super(SpringAsmInfo.ASM_VERSION);
            this.used = used;
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
            if (opcode == Opcodes.GETFIELD && owners.contains(owner)) {
                used.add(name);
            }
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            if (owners.contains(owner)) {
                used.add(name + descriptor);
            }
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
            for (Object argument : arguments) {
                if (argument instanceof Handle lambda && lambda.getDesc().startsWith("(")) {
                    visitMethodInsn(lambda.getTag(), lambda.getOwner(), lambda.getName(), lambda.getDesc(), false);
                }
            }
        }
    }
}
