package io.barrel.p2p.spring.boot.internal.method;

import io.barrel.p2p.spring.boot.internal.method.JsonShape.StateField;
import org.jspecify.annotations.Nullable;

/**
 * A value that differs between a payload and the copy that was read from its JSON.
 *
 * @param field the field that holds it; null for the payload itself
 * @param change why it may differ; null if it is lost, which is a warning
 */
record PayloadDifference(
        @Nullable StateField field, @Nullable Change change) {

    /** A change that the application has asked for, or that receivers may not see. It is only advice. */
    enum Change {
        FORMAT(
                "a format or serializer does not keep all of it",
                "Round the value before you send it, or use a format with its full precision."),
        READ_ONLY("it is READ_ONLY, so Jackson does not set it", "Remove READ_ONLY, or send a class without it."),
        EMPTY(
                "an empty value becomes null, as with the inclusion non_empty",
                "Annotate the class with @JsonInclude(ALWAYS), or replace null in its constructor."),
        OWN_CLASS(
                "the JSON has it, but Jackson does not restore it in this class",
                "Let the receivers declare a class that takes it, or add a setter or @JsonCreator.");

        final String cause;
        final String fix;

        Change(String cause, String fix) {
            this.cause = cause;
            this.fix = fix;
        }
    }

    boolean isLoss() {
        return change == null;
    }

    /** Whether it suggests that an element of a set is compared with the copy of another one. */
    boolean suggestsMismatch() {
        return change != Change.READ_ONLY && change != Change.EMPTY;
    }
}
