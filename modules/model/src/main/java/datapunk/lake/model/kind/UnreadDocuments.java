package datapunk.lake.model.kind;

/**
 * A file that no reader recognises is stored as a document. A later version may take it for a chat or a bank statement, so
 * until it has been re-read, its kind is unknown and only a caller who may read every kind gets it.
 */
public final class UnreadDocuments {
    /**
     * The version of all readers together at which they last began to recognise more files. Documents that an earlier
     * version has stored are of unknown kind.
     */
    public static final int KNOWN_SINCE = 162;

    private UnreadDocuments() {}
}
