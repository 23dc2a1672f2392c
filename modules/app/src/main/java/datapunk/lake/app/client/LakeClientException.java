package datapunk.lake.app.client;

/** The lake could not do what was asked; the message is a sentence for people. */
public final class LakeClientException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean retryable;
    private final boolean refused;

    /** An error. @param retryable whether the same request may succeed later */
    public LakeClientException(String message, boolean retryable) {
        this(message, retryable, false);
    }

    LakeClientException(String message, boolean retryable, boolean refused) {
        super(message);
        this.retryable = retryable;
        this.refused = refused;
    }

    /** Whether the same request may succeed later. */
    public boolean retryable() {
        return retryable;
    }

    /** Whether the lake was reached and refused the request, with a status below 500. */
    public boolean refused() {
        return refused;
    }
}
