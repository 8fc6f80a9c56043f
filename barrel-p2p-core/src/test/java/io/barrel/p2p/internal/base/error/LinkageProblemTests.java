package io.barrel.p2p.internal.base.error;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class LinkageProblemTests {

    @Test
    void missingMethodNamesTheJarOfItsClassAndOfTheCaller() {
        LinkageError error = thrownIn(
                "io.micrometer.core.instrument.Timer",
                new NoSuchMethodError("'io.netty.buffer.ByteBuf org.slf4j.Logger.atError(org.junit.Test)'"));

        assertThat(new LinkageProblem(error).problem())
                .containsPattern(" org.slf4j.Logger is in slf4j-api-[\\d.]+jar")
                .containsPattern("in io.micrometer.core.instrument.Timer, which is in micrometer-core-[\\d.]+jar");
    }

    @Test
    void missingClassNamesTheJarOfItsPackage() {
        assertThat(new LinkageProblem(new NoClassDefFoundError("org/slf4j/Gone")).problem())
                .contains("org.slf4j.Gone is not on the class path; its package is in slf4j-api-");
    }

    @Test
    void failedInitializerNamesWhatItThrew() {
        Throwable thrown = thrownIn("org.slf4j.LoggerFactory", new IllegalStateException("too old"));

        assertThat(new LinkageProblem(new ExceptionInInitializerError(thrown)).problem())
                .contains("caused by java.lang.IllegalStateException: too old", "which is in slf4j-api-");
    }

    @Test
    void missingClassOfTheJdkAsksForItsModule() {
        assertThat(new LinkageProblem(new NoClassDefFoundError("java/sql/Gone")).remedy())
                .contains("jlink");
    }

    @Test
    void errorIsFoundAmongCausesEvenIfTheyFormACycle() {
        LinkageError error = new VerifyError();
        Exception first = new IllegalStateException();
        first.initCause(new IllegalStateException(first));

        assertThat(LinkageProblem.in(new CompletionException(error)).map(LinkageProblem::error))
                .containsSame(error);
        assertThat(LinkageProblem.in(first)).isEmpty();
    }

    private static <T extends Throwable> T thrownIn(String className, T failure) {
        failure.setStackTrace(new StackTraceElement[] {
            new StackTraceElement("java.lang.Class", "forName", null, 0),
            new StackTraceElement(className, "run", null, 0)
        });
        return failure;
    }
}
