package datapunk.lake.objects;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A store has failed. The message is for the user and contains no secret. */
public final class StoreException extends IOException {
    private static final long serialVersionUID = 1;

    private final Kind kind;

    /** What can help. */
    public enum Kind {
        /** The store cannot be reached; waiting may help. */
        UNAVAILABLE,
        /** The settings, permissions or free space must change. */
        REFUSED,
        /** The store works, but has no such object. */
        MISSING
    }

    /** A failure without a cause. */
    public StoreException(Kind kind, String message) {
        this(kind, message, null);
    }

    /** A failure with its cause. */
    public StoreException(Kind kind, String message, @Nullable Throwable cause) {
        super(message.replaceAll("\\p{Cc}", "?"), cause);
        this.kind = kind;
    }

    /** What can help. */
    public Kind kind() {
        return kind;
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
