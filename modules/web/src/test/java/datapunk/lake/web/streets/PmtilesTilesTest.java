package datapunk.lake.web.streets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The expected IDs and checksums are those of the JavaScript library pmtiles 4.5.0. */
class PmtilesTilesTest {
    @TempDir
    Path folder;

    private Path town() throws IOException {
        return Files.write(folder.resolve("town.pmtiles"), TownFile.bytes("protomaps"));
    }

    private static long checksum(Path file, int z, int x, int y) throws IOException {
        Buffer tile = PmtilesTiles.read(file, new TileAddress(z, x, y)).orElseThrow();
        var crc = new CRC32();
        try (var in = new GZIPInputStream(new ByteArrayInputStream(tile.getBytes()))) {
            crc.update(in.readAllBytes());
        }
        return crc.getValue();
    }

    @Test
    void idsFollowTheHilbertCurve() {
        assertEquals(0, new TileAddress(0, 0, 0).pmtilesId());
        assertEquals(19_078_479, new TileAddress(12, 3423, 1763).pmtilesId());
        assertEquals(375_299_968_947_540L, new TileAddress(24, 16_777_215, 0).pmtilesId());
    }

    @Test
    void tilesAreFoundInTheRootDirectory() throws IOException {
        Path town = town();
        assertEquals(65_418_549, checksum(town, 8, 139, 87));
        assertEquals(1_903_012_513, checksum(town, 14, 8900, 5580));
        assertEquals(458_112_413, checksum(town, 15, 17_799, 11_161));
        assertEquals(Optional.empty(), PmtilesTiles.read(town, new TileAddress(14, 0, 0)));
        assertEquals(Optional.empty(), PmtilesTiles.read(town, new TileAddress(16, 35_598, 22_322)));
    }

    /** The map of the world has leaf directories. Its header gets a zoom with streets, so that it is read at all. */
    @Test
    void tilesAreFoundInLeafDirectories() throws IOException {
        byte[] bytes = Files.readAllBytes(Path.of("../../webroot/public/basemap/world.pmtiles"));
        bytes[101] = PmtilesHeader.FIRST_STREET_ZOOM;
        Path world = Files.write(folder.resolve("world.pmtiles"), bytes);
        assertEquals(464_687_558, checksum(world, 0, 0, 0));
        assertEquals(38_446_182, checksum(world, 5, 9, 12));
        assertEquals(221_265_596, checksum(world, 7, 65, 42));
        assertEquals(1_534_647_438, checksum(world, 7, 115, 77));
    }

    @Test
    void aDamagedDirectoryIsAnIoException() throws IOException {
        byte[] bytes = TownFile.bytes("protomaps");
        bytes[97] = 1;
        for (int filling : new int[] {0, 0x01, 0x7f, 0xff}) {
            Arrays.fill(bytes, PmtilesHeader.BYTES, 1000, (byte) filling);
            bytes[PmtilesHeader.BYTES + 2] = 0;
            Path file = Files.write(folder.resolve("damaged.pmtiles"), bytes);
            assertThrows(IOException.class, () -> PmtilesTiles.read(file, new TileAddress(14, 8900, 5580)));
        }
    }
}
