package datapunk.lake.web.download;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ArchiveOriginalsTest {
    @Test
    void aNameStaysWithinItsFolder() {
        Map.of(
                        "Album/Größe 1.jpg", "Album/Größe 1.jpg",
                        "../../etc/passwd", "_/_/etc/passwd",
                        "/a//b", "a/b",
                        "C:\\x\\..\\y", "C%3A%5Cx%5C..%5Cy",
                        "in.zip!/a\nb?.jpg", "in.zip/a%0Ab%3F.jpg",
                        "/", "_")
                .forEach((path, safe) -> assertEquals(safe, ArchiveOriginals.safeName(path)));
    }
}
