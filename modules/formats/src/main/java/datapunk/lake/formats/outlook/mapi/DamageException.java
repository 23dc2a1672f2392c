package datapunk.lake.formats.outlook.mapi;

import java.io.IOException;

/** A structure in an Outlook file is missing or wrong. The rest of the file may be intact. */
public final class DamageException extends IOException {
    private static final long serialVersionUID = 1L;

    /** The message says what is wrong, in lower case and without a full stop. */
    public DamageException(String message) {
        super(message);
    }

    /** Throws unless a condition holds. */
    public static void require(boolean condition, String otherwise) throws DamageException {
        if (!condition) {
            throw new DamageException(otherwise);
        }
    }
}
