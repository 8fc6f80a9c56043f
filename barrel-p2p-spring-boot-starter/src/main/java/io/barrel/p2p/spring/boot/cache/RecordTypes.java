package io.barrel.p2p.spring.boot.cache;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Modifier;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.Handle;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.util.ClassUtils;

/** Determines whether a record is equal by all its components. Only the class file shows that. */
final class RecordTypes extends ClassVisitor {

    private boolean generated;

    private RecordTypes() {
        super(SpringAsmInfo.ASM_VERSION);
    }

    /** Whether the compiler generated {@code equals} of a record; false if its class file cannot be read. */
    static boolean hasGeneratedEquals(Class<?> record) {
        try (InputStream file = record.getResourceAsStream(ClassUtils.getClassFileName(record))) {
            RecordTypes visitor = new RecordTypes();
            if (file != null) {
                new ClassReader(file).accept(visitor, ClassReader.SKIP_DEBUG);
            }
            return visitor.generated;
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }

    @Override
    public @Nullable MethodVisitor visitMethod(
            int access, String name, String descriptor, @Nullable String signature, String @Nullable [] exceptions) {
        if (!name.equals("equals") || !descriptor.equals("(Ljava/lang/Object;)Z") || !Modifier.isFinal(access)) {
            return null;
        }
        return new MethodVisitor(api) {
            @Override
            public void visitInvokeDynamicInsn(String method, String type, Handle bootstrap, Object... arguments) {
                generated |= bootstrap.getOwner().equals("java/lang/runtime/ObjectMethods");
            }
        };
    }
}
