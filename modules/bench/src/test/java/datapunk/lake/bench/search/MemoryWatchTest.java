package datapunk.lake.bench.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class MemoryWatchTest {

    @Test
    void countsMappedFilesOutsideTheIndexOnly() {
        String smaps = """
                7f00-7f10 r-xp 00000000 08:01 12    /tmp/lake-native-1-libonnxruntime.so (deleted)
                Rss:                 700 kB
                Anonymous:           100 kB
                7f10-7f20 r--s 00000000 08:01 13    /data/search/1/_0.cfs
                Rss:               50000 kB
                Anonymous:             0 kB
                7f20-7f30 rw-p 00000000 00:00 0
                Rss:                9000 kB
                Anonymous:          9000 kB
                """;
        assertEquals(600, MemoryWatch.fileKilobytes(smaps.lines().toList(), Path.of("/data/search")));
    }
}
