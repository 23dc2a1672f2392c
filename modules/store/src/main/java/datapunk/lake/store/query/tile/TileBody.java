package datapunk.lake.store.query.tile;

import datapunk.lake.bus.Body;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.Answer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.zip.GZIPOutputStream;

/** What all answers with a vector tile have in common. */
public final class TileBody {
    /** The type of a vector tile. */
    public static final String MEDIA_TYPE = "application/vnd.mapbox-vector-tile";

    private static final int MIN_GZIP_BYTES = 1024;

    private TileBody() {}

    /** Fails if there is no tile with these numbers in the XYZ scheme. */
    public static void check(int z, int x, int y, int maxZoom) {
        int side = z < 0 || z > maxZoom ? 0 : 1 << z;
        if (x < 0 || y < 0 || x >= side || y >= side) {
            throw Fault.user(
                            "tile-unknown",
                            "Tile not found. Zoom must be 0 to " + maxZoom + ", and x and y less than 2^zoom.")
                    .exception();
        }
    }

    /** A tile as an answer, compressed if that pays. */
    public static Answer answer(byte[] tile, long generation) {
        boolean zip = tile.length > MIN_GZIP_BYTES;
        return new Answer(Body.wrap(zip ? gzipped(tile) : tile), MEDIA_TYPE, zip, generation);
    }

    private static byte[] gzipped(byte[] bytes) {
        var out = new ByteArrayOutputStream(bytes.length / 2);
        try (var zip = new FastZip(out)) {
            zip.write(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }

    /** GZIP at a fast level: a tile is compressed once and then cached. */
    private static final class FastZip extends GZIPOutputStream {
        FastZip(ByteArrayOutputStream out) throws IOException {
            super(out, 1 << 13);
            def.setLevel(2);
        }
    }
}
