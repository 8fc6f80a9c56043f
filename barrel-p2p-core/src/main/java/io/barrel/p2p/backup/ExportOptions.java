package io.barrel.p2p.backup;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What is exported. Immutable; created by {@link #builder()}. */
public final class ExportOptions {

    /** The values and reminders of the running node, with marks and without removals. */
    public static final ExportOptions DEFAULT = builder().build();

    private final @Nullable String file;
    private final boolean removals;
    private final boolean marks;

    private ExportOptions(Builder from) {
        this.file = from.file;
        this.removals = from.removals;
        this.marks = from.marks;
    }

    /** Starts with the defaults. */
    public static Builder builder() {
        return new Builder();
    }

    /** The name of the {@code .db} file whose entries are exported; empty for those of the running node. */
    public Optional<String> file() {
        return Optional.ofNullable(file);
    }

    /** Whether removed keys, cleared maps, expired values and finished or cancelled reminders get lines too. */
    public boolean removals() {
        return removals;
    }

    /**
     * Whether a first line gives the format version and a last line the number of entries and their time, so that an
     * import can refuse an incomplete copy and recognize an old one. An export that fails gets no such last line.
     */
    public boolean marks() {
        return marks;
    }

    /** Builds {@link ExportOptions}. Not thread-safe. */
    public static final class Builder {

        private @Nullable String file;
        private boolean removals;
        private boolean marks = true;

        private Builder() {}

        /** Sets {@link ExportOptions#file}, one of {@link Backups#files}; the running node if null or not set. */
        public Builder file(@Nullable String file) {
            this.file = file;
            return this;
        }

        /** Sets {@link ExportOptions#removals}; false if not set. */
        public Builder removals(boolean removals) {
            this.removals = removals;
            return this;
        }

        /** Sets {@link ExportOptions#marks}; true if not set. */
        public Builder marks(boolean marks) {
            this.marks = marks;
            return this;
        }

        /** Creates the options. */
        public ExportOptions build() {
            return new ExportOptions(this);
        }
    }
}
