package datapunk.lake.shards.placement;

import datapunk.lake.geo.Gazetteer;
import datapunk.lake.geo.ZOrder;
import datapunk.lake.model.account.Home;
import java.util.Set;
import java.util.TreeSet;
import org.locationtech.jts.geom.Envelope;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.prep.PreparedGeometry;
import org.locationtech.jts.geom.prep.PreparedGeometryFactory;

/** Relates homes and areas to the countries of the bundled map, whose cells are up to 600 m wide. */
public final class CountryMap {
    private final Gazetteer gazetteer = Gazetteer.load();
    private final PreparedGeometry area;
    private final Set<String> found = new TreeSet<>();

    private CountryMap(Geometry area) {
        this.area = PreparedGeometryFactory.prepare(area);
    }

    /** The sentence for a code that is not on the map. */
    public static String describeUnknown(String code) {
        return "\"" + code + "\" is not a country. Use an ISO 3166-1 code of two letters, such as DE or GB.";
    }

    /** The code of the country at a position or at the coast beside it; empty on the open sea. */
    static String findCountryAt(Home.Position home) {
        long cell = ZOrder.parent(ZOrder.code(ZOrder.x(home.lon()), ZOrder.y(home.lat())), Gazetteer.LEVEL);
        return Gazetteer.load().localityOfCell(cell).countryCode();
    }

    /** The codes of the countries that have land in an area. */
    static Set<String> findCountriesIn(Geometry area) {
        var map = new CountryMap(area);
        if (!area.isEmpty()) {
            map.search(0, 0);
        }
        return map.found;
    }

    /** Descends the quadtree only where a cell meets the area and contains a border. */
    private void search(long cell, int level) {
        int shift = 2 * (Gazetteer.LEVEL - level);
        long first = cell << shift;
        if (gazetteer.isUniform(first, first + (1L << shift) - 1)) {
            String country = gazetteer.countryOfCell(first);
            if (!country.isEmpty() && !found.contains(country) && overlaps(outline(cell, level))) {
                found.add(country);
            }
        } else if (area.intersects(outline(cell, level))) {
            for (int quarter = 0; quarter < 4; quarter++) {
                search(cell << 2 | quarter, level + 1);
            }
        }
    }

    private boolean overlaps(Geometry cell) {
        return area.intersects(cell) && area.getGeometry().relate(cell, RegionPlacement.OVERLAP);
    }

    private Geometry outline(long cell, int level) {
        int column = ZOrder.column(cell);
        int row = ZOrder.row(cell);
        return area.getGeometry()
                .getFactory()
                .toGeometry(new Envelope(
                        ZOrder.lon(column, level),
                        ZOrder.lon(column + 1, level),
                        ZOrder.lat(row, level),
                        ZOrder.lat(row + 1, level)));
    }
}
