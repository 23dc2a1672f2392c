package datapunk.lake.formats.csv;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * A stream that can be read a second time from its first byte. The first 4 MiB are kept in memory and the rest in a
 * temporary file that is private and has no name.
 */
public final class RewindableInput extends InputStream {
    private static final int IN_MEMORY = 4 << 20;

    private final InputStream source;
    private final ByteArrayOutputStream memory = new ByteArrayOutputStream();
    private @Nullable FileChannel file;
    private @Nullable InputStream replay;
    private @Nullable IOException damage;
    private long filePosition;
    private boolean isRemembering = true;

    /** Remembers what is read from this source until {@link #rewind}. */
    public RewindableInput(InputStream source) {
        this.source = source;
    }

    /** Goes back to the first byte for the last time. Damage of the source is reported again at the same place. */
    public void rewind() {
        restart();
        isRemembering = false;
    }

    /** Goes back to the first byte, and goes on remembering. */
    public void restart() {
        filePosition = 0;
        replay = new ByteArrayInputStream(memory.toByteArray());
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
        if (replay != null && replay.available() > 0) {
            return replay.read(bytes, from, length);
        }
        if (replay != null && file != null && filePosition < file.size()) {
            int n = file.read(ByteBuffer.wrap(bytes, from, length), filePosition);
            filePosition += n;
            return n;
        }
        if (damage != null) {
            throw damage;
        }
        int n;
        try {
            n = source.read(bytes, from, length);
        } catch (IOException e) {
            damage = e;
            throw e;
        }
        if (isRemembering && n > 0) {
            remember(bytes, from, n);
        }
        return n;
    }

    private void remember(byte[] bytes, int from, int length) {
        if (memory.size() < IN_MEMORY) {
            memory.write(bytes, from, length);
            return;
        }
        try {
            if (file == null) {
                file = FileChannel.open(
                        Files.createTempFile("lake-table", null),
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.DELETE_ON_CLOSE);
            }
            for (ByteBuffer rest = ByteBuffer.wrap(bytes, from, length); rest.hasRemaining(); ) {
                filePosition += file.write(rest);
            }
        } catch (IOException e) {
            // Unchecked, because an IOException would mean that the content is damaged.
            throw new UncheckedIOException(new IOException("Cannot write a temporary file: " + e.getMessage(), e));
        }
    }

    /** Does nothing, because streams that wrap it close it at their end; see {@link #release}. */
    @Override
    public void close() {}

    /** Deletes the temporary file. */
    public void release() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
