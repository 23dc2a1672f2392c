package datapunk.lake.backup.files;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** One file is missing, damaged or cannot be read. The work goes on with the others. */
public final class UnreadableException extends IOException {
    private static final long serialVersionUID = 1L;

    /** One with this reason. */
    public UnreadableException(String why, @Nullable Throwable cause) {
        super(why, cause);
    }
}
