package datapunk.lake.media.source;

import datapunk.lake.formats.ContainerReader;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.formats.SeekableContainerReader;
import datapunk.lake.formats.archive.SteadyFile;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOError;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Optional;

/** Recognises the files that hold emails or attachments in a form of their own, such as Outlook's mailboxes. */
final class Containers {
    private static final FormatReaders READERS = new FormatReaders(FormatReaders.standard().all().stream()
            .filter(ContainerReader.class::isInstance)
            .toList());

    private Containers() {}

    static Optional<ContainerReader> findReader(ContentHead head) {
        return READERS.find(head).map(ContainerReader.class::cast);
    }

    /**
     * Opens one file in a container. Closing the stream closes the container.
     *
     * @param containerName the name that the container was imported under
     * @throws EOFException if the container no longer has the file
     */
    static InputStream open(Path path, String containerName, String name) throws IOException {
        SteadyFile container = SteadyFile.open(path);
        try {
            var head = new ContentHead(container.stream().readNBytes(ContentHead.LENGTH)).named(containerName);
            if (!(findReader(head).orElse(null) instanceof SeekableContainerReader reader)) {
                throw new EOFException("the file has another format now");
            }
            return new FilterInputStream(reader.open(container, name)) {
                @Override
                public int read(byte[] target, int offset, int length) throws IOException {
                    try {
                        return in.read(target, offset, length);
                    } catch (IOError e) {
                        throw new IOException(e.getCause());
                    }
                }

                @Override
                public void close() throws IOException {
                    container.close();
                }
            };
        } catch (IOException | IOError e) {
            container.close();
            throw e instanceof IOException known ? known : new IOException(e.getCause());
        }
    }
}
