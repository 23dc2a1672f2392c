package datapunk.lake.formats;

import java.io.IOException;

/** A reader cannot use its {@link Workspace}, such as on a full disk. The file fails, although it may be intact. */
public final class WorkspaceException extends IOException {
    private static final long serialVersionUID = 1L;

    /** The message is for the user. */
    public WorkspaceException(String message, IOException cause) {
        super(message, cause);
    }

    /**
     * The content cannot be read without another file or a key.
     *
     * @param message sentences for the user
     */
    public WorkspaceException(String message) {
        super(message);
    }
}
