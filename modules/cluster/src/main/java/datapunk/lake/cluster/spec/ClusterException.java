package datapunk.lake.cluster.spec;

/** A cluster operation was refused or failed. The message says why and what to do. */
public final class ClusterException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** With a message for the operator. */
    public ClusterException(String message) {
        super(message);
    }

    /** With a message for the operator and a cause for the log. */
    public ClusterException(String message, Throwable cause) {
        super(message, cause);
    }
}
