package datapunk.lake.media.image;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Finds byte sequences in a file. */
final class FileSearch {
    private static final int BLOCK = 1 << 16;

    private FileSearch() {}

    /** The first positions of a sequence from {@code from} until before {@code to}. Each character is one byte. */
    static List<Long> findAll(FileChannel file, long from, long to, String sequence, int limit) throws IOException {
        List<Long> found = new ArrayList<>();
        for (long start = from; start < to && found.size() < limit; start += BLOCK) {
            int length = (int) Math.min(BLOCK + sequence.length() - 1L, to - start);
            String block = StandardCharsets.ISO_8859_1
                    .decode(TiffDirectory.read(file, start, length))
                    .toString();
            for (int at = block.indexOf(sequence);
                    at >= 0 && found.size() < limit;
                    at = block.indexOf(sequence, at + 1)) {
                found.add(start + at);
            }
        }
        return found;
    }
}
