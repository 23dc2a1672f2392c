package datapunk.lake.formats;

import datapunk.lake.formats.archive.SteadyFile;
import java.io.IOException;
import java.io.InputStream;

/** A container that can open one file without reading the others, so that the lake needs no copy of them. */
public interface SeekableContainerReader extends ContainerReader {
    /**
     * Opens the file that {@link #extract} passes on under this name. It can be read while the container is open.
     *
     * @throws java.io.EOFException if the container no longer has it intact
     */
    InputStream open(SteadyFile container, String name) throws IOException;
}
