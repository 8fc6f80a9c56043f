package io.barrel.p2p.spring.boot.internal.method;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.FieldVisitor;
import org.springframework.asm.Handle;
import org.springframework.asm.Label;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.util.ClassUtil;

/**
 * Which fields of a class its methods read and assign, as its class files show. Names do not tell that:
 * {@code getAmount()} may return {@code cents}. Does not change after its construction.
 */
public final class FieldUses {

    /** What the constructors assign to a field. If they differ, the later constant counts. */
    enum Origin {
        /** Always the same literal. */
        LITERAL,
        /** A static field or the result of a static method, which is probably the same for all objects. */
        SHARED,
        /** The current time or a random value. */
        FRESH,
        /** A new object. */
        NEW,
        /** Something that may depend on a parameter. */
        DERIVED,
        /** A parameter. */
        PARAMETER;

        Origin max(Origin other) {
            return compareTo(other) >= 0 ? this : other;
        }
    }

    private static final Pattern FRESH = Pattern.compile("now|random.*|currentTimeMillis|nanoTime");
    private static final Pattern IMMUTABLE =
            Pattern.compile("java/util/(List|Set|Map)\\.of|kotlin/collections/.*\\.(list|set|map)Of");
    private static final String ASSIGNS = "(assigns)";
    private static final String DRAWS = "(draws)";
    private static final String COMPUTES = "(computes)";

    private final Set<String> owners;
    private final Set<String> constants = new HashSet<>();
    private final Set<String> reassigned = new HashSet<>();
    private final Map<String, Origin> origins = new HashMap<>();
    private final Set<Class<?>> known = new HashSet<>();

    /** By the name and descriptor of a method: the fields that it reads or assigns, and the methods that it calls. */
    private final Map<String, Set<String>> uses = new HashMap<>();

    /** Reads the class files of a type and its supertypes. */
    public FieldUses(Class<?> type) {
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
    public boolean isKnown(Class<?> type) {
        return known.contains(type);
    }

    /** The names of the fields that a method reads, also through other methods of the class. */
    public Set<String> readBy(Method method) {
        Set<String> used = usedBy(method);
        used.removeIf(name -> name.contains("("));
        return used;
    }

    /** Whether a method or constructor may fill a field. It may do so by reading it, as with a list. */
    boolean fills(Member member, Field field) {
        Set<String> used = usedBy(member);
        return member.equals(field) || used.contains(field.getName()) || used.contains(ASSIGNS + field.getName());
    }

    /** Whether a method does arithmetic, or joins strings. */
    boolean computes(Method method) {
        return usedBy(method).contains(COMPUTES);
    }

    /** Whether a method or constructor reads the clock or draws a random value. */
    boolean draws(Member member) {
        return usedBy(member).contains(DRAWS);
    }

    /** Whether a method that is no constructor assigns a field. */
    boolean isReassigned(Field field) {
        return reassigned.contains(field.getName());
    }

    /** Whether any code of the class reads or assigns a field. */
    boolean isUsed(Field field) {
        return origins.containsKey(field.getName())
                || uses.values().stream()
                        .anyMatch(used -> used.contains(field.getName()) || used.contains(ASSIGNS + field.getName()));
    }

    Origin origin(Field field) {
        return constants.contains(field.getName())
                ? Origin.LITERAL
                : origins.getOrDefault(field.getName(), Origin.SHARED);
    }

    private Set<String> usedBy(Member member) {
        Set<String> used = new HashSet<>();
        if (member instanceof Method method) {
            collect(method.getName() + Type.getMethodDescriptor(method), used);
        } else if (member instanceof Constructor<?> constructor) {
            collect("<init>" + Type.getConstructorDescriptor(constructor), used);
        }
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
        public @Nullable FieldVisitor visitField(
                int access, String name, String descriptor, String signature, @Nullable Object constant) {
            if (constant != null && (access & Opcodes.ACC_STATIC) == 0) {
                constants.add(name);
            }
            return null;
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] exceptions) {
            return new Body(uses.computeIfAbsent(name + descriptor, any -> new HashSet<>()), name.equals("<init>"));
        }
    }

    /** Takes all instructions since the last assignment for the value of the next, so it errs towards "derived". */
    private final class Body extends MethodVisitor {

        private final Set<String> used;
        private final boolean constructor;
        private Origin value = Origin.LITERAL;
        private boolean branched;
        private int unconstructed;

        Body(Set<String> used, boolean constructor) {
            super(SpringAsmInfo.ASM_VERSION);
            this.used = used;
            this.constructor = constructor;
        }

        private void combine(Origin part) {
            value = value == Origin.PARAMETER ? Origin.DERIVED : value.max(part);
        }

        @Override
        public void visitVarInsn(int opcode, int variable) {
            if (variable > 0) {
                combine(value == Origin.LITERAL ? Origin.PARAMETER : Origin.DERIVED);
            }
        }

        @Override
        public void visitInsn(int opcode) {
            if (opcode >= Opcodes.IADD && opcode <= Opcodes.LXOR) {
                used.add(COMPUTES);
                combine(Origin.SHARED);
            }
        }

        @Override
        public void visitTypeInsn(int opcode, String type) {
            if (opcode == Opcodes.NEW) {
                unconstructed++;
                combine(Origin.NEW);
            }
        }

        @Override
        public void visitJumpInsn(int opcode, Label label) {
            branched = true;
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
            if (opcode == Opcodes.GETFIELD && owners.contains(owner)) {
                used.add(name);
                combine(Origin.DERIVED);
            } else if (opcode == Opcodes.PUTFIELD && owners.contains(owner)) {
                Origin origin = branched ? value.max(Origin.DERIVED) : value;
                if (constructor) {
                    origins.merge(name, origin, (one, other) -> one.max(other).max(Origin.SHARED));
                } else {
                    reassigned.add(name);
                }
                if (!constructor || origin.compareTo(Origin.DERIVED) >= 0) {
                    used.add(ASSIGNS + name);
                }
                value = Origin.LITERAL;
            } else {
                combine(Origin.SHARED);
            }
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            if (owners.contains(owner)) {
                used.add(name + descriptor);
            }
            if (FRESH.matcher(name).matches()) {
                used.add(DRAWS);
            }
            if (IMMUTABLE.matcher(owner + "." + name).matches()) {
                // Such a collection is as constant as its elements.
                combine(Origin.LITERAL);
            } else if (!name.equals("<init>")) {
                boolean ofThis = opcode != Opcodes.INVOKESTATIC && owners.contains(owner);
                combine(ofThis ? Origin.DERIVED : FRESH.matcher(name).matches() ? Origin.FRESH : Origin.SHARED);
            } else if (unconstructed > 0) {
                unconstructed--;
            } else {
                // The call of super() or this() has used up what came before.
                value = Origin.LITERAL;
            }
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
            used.add(COMPUTES);
            combine(Origin.SHARED);
            for (Object argument : arguments) {
                if (argument instanceof Handle lambda
                        && lambda.getDesc().startsWith("(")
                        && owners.contains(lambda.getOwner())) {
                    used.add(lambda.getName() + lambda.getDesc());
                }
            }
        }
    }
}
