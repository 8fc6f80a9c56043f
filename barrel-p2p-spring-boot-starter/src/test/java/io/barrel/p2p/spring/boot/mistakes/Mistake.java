package io.barrel.p2p.spring.boot.mistakes;

import io.barrel.p2p.map.ReplicatedMap;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What application code does wrong. Each that throws has a class of its own, by which its report is recognized. */
enum Mistake {
    RUNTIME_EXCEPTION(ArithmeticException.class),
    UNDECLARED_EXCEPTION(SQLException.class),
    ASSERTION_ERROR(AssertionError.class),
    STACK_OVERFLOW(StackOverflowError.class),
    MISSING_CLASS(NoClassDefFoundError.class),
    TOO_LARGE_ARRAY(OutOfMemoryError.class),
    MESSAGE_OF_NULL_FIELD(NullFieldException.class),
    ENDLESS_MESSAGE(EndlessMessageException.class),
    UNPRINTABLE_CAUSE(WrappingException.class),
    RESTORED_INTERRUPT(null),
    JOINED_MAP_WRITE(null),
    HANG(null);

    private final @Nullable Class<? extends Throwable> thrown;

    Mistake(@Nullable Class<? extends Throwable> thrown) {
        this.thrown = thrown;
    }

    boolean isThrown() {
        return thrown != null;
    }

    /** Whether {@code toString()} of the exception itself fails. */
    boolean isUnprintable() {
        return this == MESSAGE_OF_NULL_FIELD || this == ENDLESS_MESSAGE;
    }

    boolean isNamedIn(String report) {
        return thrown != null && report.contains(thrown.getName());
    }

    void make(ReplicatedMap<String, String> mapOfNode) {
        switch (this) {
            case RUNTIME_EXCEPTION -> throw new ArithmeticException("no price");
            case UNDECLARED_EXCEPTION -> Mistake.<RuntimeException>throwUndeclared(new SQLException("no table"));
            case ASSERTION_ERROR -> throw new AssertionError("no stock");
            case STACK_OVERFLOW -> descend(0);
            case MISSING_CLASS -> throw new NoClassDefFoundError("org/example/Invoice");
            case TOO_LARGE_ARRAY -> Arrays.fill(new long[Integer.MAX_VALUE], 1);
            case MESSAGE_OF_NULL_FIELD -> throw new NullFieldException(null);
            case ENDLESS_MESSAGE -> throw new EndlessMessageException();
            case UNPRINTABLE_CAUSE -> throw new WrappingException(new NullFieldException(null));
            case RESTORED_INTERRUPT -> Thread.currentThread().interrupt();
            case JOINED_MAP_WRITE ->
                mapOfNode.put("joined", "yes").toCompletableFuture().join();
            case HANG -> {
                // The call has hung before it came here, at the gate of its trial.
            }
        }
    }

    @SuppressWarnings("unchecked") // as Kotlin and Lombok do it
    private static <T extends Throwable> void throwUndeclared(Throwable checked) throws T {
        throw (T) checked;
    }

    private static long descend(long depth) {
        return depth < 0 ? 0 : descend(depth + 1) + 1;
    }

    private static final class NullFieldException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        private final @Nullable String customer;

        NullFieldException(@Nullable String customer) {
            this.customer = customer;
        }

        @Override
        public String getMessage() {
            return "no address of " + Objects.requireNonNull(customer);
        }
    }

    private static final class EndlessMessageException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        /** Prints this exception, and with it this message. */
        @Override
        public String getMessage() {
            return "refused: " + this;
        }
    }

    private static final class WrappingException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        WrappingException(Throwable cause) {
            super("not shipped", cause);
        }
    }
}
