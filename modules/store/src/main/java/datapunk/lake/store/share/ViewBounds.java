package datapunk.lake.store.share;

import datapunk.lake.bus.store.Area;
import java.util.Optional;
import org.locationtech.jts.geom.Envelope;

/** Collects the box around some positions. It crosses the antimeridian if that makes it narrower. */
final class ViewBounds {
    private final Envelope plain = new Envelope();
    private final Envelope eastward = new Envelope();

    void add(double lon, double lat) {
        plain.expandToInclude(lon, lat);
        eastward.expandToInclude(lon < 0 ? lon + 360 : lon, lat);
    }

    Optional<Area.Box> toBox() {
        if (plain.isNull()) {
            return Optional.empty();
        }
        return Optional.of(
                plain.getWidth() > 180 && eastward.getWidth() < plain.getWidth()
                        ? new Area.Box(eastward.getMinX(), plain.getMinY(), eastward.getMaxX() - 360, plain.getMaxY())
                        : new Area.Box(plain.getMinX(), plain.getMinY(), plain.getMaxX(), plain.getMaxY()));
    }
}
