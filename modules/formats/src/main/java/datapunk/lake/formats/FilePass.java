package datapunk.lake.formats;

import java.io.IOException;

/** One pass of a reader over a file. */
@FunctionalInterface
public interface FilePass {
    /** Reads the file into the sink. */
    void read(Content file, Sink sink) throws IOException;
}
