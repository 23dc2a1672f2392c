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
                        "C:\\x\\..\\y", "C__x_.._y",
                        "in.zip!/a\nb?.jpg", "in.zip/a_b_.jpg",
                        "/", "_")
                .forEach((path, safe) -> assertEquals(safe, ArchiveOriginals.safeName(path)));
    }
}
