package datapunk.lake.embedding;

import org.jspecify.annotations.Nullable;

/** A model cannot be used. The message tells the user why and what to do. */
public final class ModelException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** With a message for the user. */
    public ModelException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
