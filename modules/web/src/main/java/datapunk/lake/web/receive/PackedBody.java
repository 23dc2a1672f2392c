package datapunk.lake.web.receive;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import datapunk.lake.bus.Fault;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.zip.GZIPInputStream;

/** Unpacks bodies in gzip and zstd, which it knows by their first bytes. */
final class PackedBody {
    private static final byte[] GZIP = {0x1f, (byte) 0x8b};
    private static final byte[] ZSTD = {0x28, (byte) 0xb5, 0x2f, (byte) 0xfd};

    /** A window of 8 MB, the most that RFC 9659 allows in HTTP. */
    private static final int WINDOW_BITS = 23;

    private PackedBody() {}

    static boolean isPacked(byte[] body) {
        return begins(body, GZIP) || begins(body, ZSTD);
    }

    private static boolean begins(byte[] body, byte[] mark) {
        return body.length >= mark.length && Arrays.equals(body, 0, mark.length, mark, 0, mark.length);
    }

    /**
     * Unpacks twice: first only to learn the size, so that a bomb takes no memory. Blocks.
     *
     * @throws FaultException if it is damaged or too large, or there is no room now
     */
    static byte[] unpack(byte[] body, BodyMemory.Share memory) {
        try {
            int size = size(body);
            memory.growTo(size).ifPresent(fault -> {
                throw fault.exception();
            });
            byte[] plain = new byte[size];
            try (InputStream in = open(body)) {
                new DataInputStream(in).readFully(plain);
            }
            return plain;
        } catch (IOException e) {
            throw Fault.user("body-damaged", "Cannot decompress the request body. Use gzip, or zstd up to level 19.")
                    .exception();
        }
    }

    private static int size(byte[] body) throws IOException {
        int size = 0;
        byte[] piece = new byte[BodyMemory.FREE];
        try (InputStream in = open(body)) {
            for (int length = in.read(piece); length >= 0; length = in.read(piece)) {
                size += length;
                if (size > BodyMemory.LARGEST) {
                    throw BodyReader.TOO_LARGE.exception();
                }
            }
        }
        return size;
    }

    private static InputStream open(byte[] body) throws IOException {
        var packed = new ByteArrayInputStream(body);
        return begins(body, GZIP)
                ? new GZIPInputStream(packed)
                : new ZstdInputStreamNoFinalizer(packed).setLongMax(WINDOW_BITS);
    }
}
