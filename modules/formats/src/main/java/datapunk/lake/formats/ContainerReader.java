package datapunk.lake.formats;

import java.io.IOException;
import java.io.InputStream;

/**
 * Reads a format that holds emails or files in a form of its own. The lake extracts them again to show them, and finds
 * their items with the readers of emails, photos and documents. So {@link #read} must give the items that those would.
 */
public interface ContainerReader extends FormatReader {
    /** Receives the files of a container. */
    @FunctionalInterface
    interface Visitor {
        /** Reads a file, or the start of it, and does not close it. */
        void visit(String name, InputStream bytes) throws IOException;

        /** Converts and passes on one part, unless it is set aside; see {@link Sink#readPart}. */
        default void readPart(long position, Sink.Part<IOException> part) throws IOException {
            part.read();
        }
    }

    /**
     * Passes on each file. The lake remembers a file by its number and length, so the same content must always give the
     * same bytes in the same order. Damage is skipped, because the import has reported it.
     */
    void extract(Content content, Visitor visitor) throws IOException;
}
