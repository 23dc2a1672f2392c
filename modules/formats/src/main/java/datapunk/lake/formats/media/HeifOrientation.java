package datapunk.lake.formats.media;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;

/** Finds the HEIC and AVIF files that decoders show sideways, because only their Exif says how to turn them. */
public final class HeifOrientation {
    private HeifOrientation() {}

    /** The Exif orientation that a decoder does not apply, or 1 if there is none. */
    public static int read(InputStream file) throws IOException {
        var facts = new MediaFacts();
        try {
            BoxFile.read(new MediaBytes(file), true, facts);
        } catch (EOFException e) {
            // The decoder reports the damage.
        }
        return facts.pendingOrientation();
    }
}
