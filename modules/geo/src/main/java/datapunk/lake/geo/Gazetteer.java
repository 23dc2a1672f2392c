package datapunk.lake.geo;

import datapunk.lake.model.Locality;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the country, region, time zone and nearest town of a cell in bundled data, without any network. Regions are
 * exact to a cell of 2.4 km, time zones to one of 1.2 km (at the equator; both shrink towards the poles). Time zones
 * therefore show the borders of countries more exactly: where the two differ near a border, the zone decides. Uses
 * about 15 MB of heap. Thread-safe.
 */
public final class Gazetteer {
    /** Level of the cells in all questions: 600 m at the equator. */
    public static final int LEVEL = 16;

    /** Up to this distance from the nearest town, a cell at sea belongs to the country of that town. */
    private static final double COAST_KM = 10;

    /** Up to this distance from its centre, a district names a position. */
    private static final double DISTRICT_KM = 2;

    /** A town ends at this multiple of its reach, which gives it about 1,400 inhabitants on each square kilometre. */
    private static final double TOWN_EDGE = 1.5;

    private static final String TAB = "\t";

    /** A region; all of its cells share this object. */
    private record Region(String countryCode, String country, String code, String name) {}

    /** A time zone and the country that most of its land belongs to, empty when there is none. */
    private record CountryTimeZone(String name, String countryCode) {}

    private final Map<String, String> countries;
    private final List<Region> regions;
    private final List<CountryTimeZone> zones;
    private final Set<String> countriesWithZones;
    private final RangeTable regionCells;
    private final RangeTable zoneCells;
    private final TownTree towns;
    private final TownTree districts;

    private Gazetteer() throws IOException {
        countries = new HashMap<>();
        for (String line : lines("countries.tsv")) {
            String[] cells = line.split(TAB, -1);
            countries.put(cells[0], cells[1]);
        }
        regions = lines("regions.tsv").stream().map(this::region).toList();
        zones = lines("zones.tsv").stream().map(Gazetteer::zone).toList();
        countriesWithZones = zones.stream().map(CountryTimeZone::countryCode).collect(Collectors.toSet());
        regionCells = RangeTable.read(resource("regions.bin"));
        zoneCells = RangeTable.read(resource("zones.bin"));
        towns = TownTree.read(resource("towns.bin"));
        districts = TownTree.read(resource("districts.bin"));
    }

    /** Holds the only gazetteer; the JVM creates it at the first use. */
    private static final class Holder {
        static final Gazetteer GAZETTEER = read();

        private Holder() {}

        private static Gazetteer read() {
            try {
                return new Gazetteer();
            } catch (IOException e) {
                throw new UncheckedIOException("Cannot read the bundled place names.", e);
            }
        }
    }

    /** The gazetteer, read at the first call (about a tenth of a second) then always the same. */
    public static Gazetteer load() {
        return Holder.GAZETTEER;
    }

    /** The locality of the centre of a level-16 cell; unknown parts are empty. */
    public Locality localityOfCell(long level16Cell) {
        double lon = ZOrder.lon(ZOrder.column(level16Cell) + 0.5, LEVEL);
        double lat = ZOrder.lat(ZOrder.row(level16Cell) + 0.5, LEVEL);
        int region = regionOf(level16Cell);
        String zone = timeZoneOfCell(level16Cell);
        return region == 0 ? atSea(lon, lat, zone) : onLand(regions.get(region - 1), lon, lat, zone);
    }

    /** The part of a town at a position in degrees, such as Neukölln; empty if none is known nearby. */
    public String districtAt(double lon, double lat) {
        int district = districts.nearest(lon, lat);
        boolean isNear = district != TownTree.NONE && districts.kilometresTo(district, lon, lat) <= DISTRICT_KM;
        return isNear ? districts.nameOf(district) : "";
    }

    /** Whether a position in degrees is probably among the houses of a town, judged by the town's population. */
    public boolean isInTown(double lon, double lat) {
        int town = towns.nearest(lon, lat);
        return town != TownTree.NONE && towns.kilometresTo(town, lon, lat) <= TOWN_EDGE * towns.reachKilometresOf(town);
    }

    /** The IANA time zone of a level-16 cell; on the open sea Etc/GMT±n by longitude. */
    public String timeZoneOfCell(long level16Cell) {
        int zone = zoneCells.idAt(level16Cell);
        return zone == 0 ? nauticalTimeZone(level16Cell) : zones.get(zone - 1).name;
    }

    /**
     * The zone by longitude, for small gaps between the polygons of zones. By convention, its sign is the opposite of
     * the offset.
     */
    private static String nauticalTimeZone(long cell) {
        long hours = Math.round(ZOrder.lon(ZOrder.column(cell) + 0.5, LEVEL) / 15);
        return hours == 0 ? "Etc/GMT" : "Etc/GMT" + (hours > 0 ? "-" : "+") + Math.abs(hours);
    }

    /** The ISO 3166-1 alpha-2 code of the country with land in the level-16 cell, or an empty text. */
    public String countryOfCell(long level16Cell) {
        int region = regionOf(level16Cell);
        return region == 0 ? "" : regions.get(region - 1).countryCode;
    }

    /** Whether this is the ISO 3166-1 alpha-2 code of a country on the map. */
    public boolean isCountry(String code) {
        return countries.containsKey(code);
    }

    /** Whether no border lies between two level-16 cells in Z-order. */
    public boolean isUniform(long first, long last) {
        return regionCells.runAt(first) == regionCells.runAt(last) && zoneCells.runAt(first) == zoneCells.runAt(last);
    }

    private int regionOf(long cell) {
        int region = regionCells.idAt(cell);
        int zone = zoneCells.idAt(cell);
        if (region == 0 || zone == 0) {
            return region;
        }
        String byZone = zones.get(zone - 1).countryCode;
        String byRegion = regions.get(region - 1).countryCode;
        if (byZone.isEmpty() || byZone.equals(byRegion) || !countriesWithZones.contains(byRegion)) {
            return region;
        }
        int beside = regionBeside(cell, byZone);
        return beside == 0 ? region : beside;
    }

    /** A region of the country at most two cells of the regions' level away, or 0. */
    private int regionBeside(long cell, String countryCode) {
        int step = 1 << LEVEL - regionCells.level();
        int edge = 1 << LEVEL;
        for (int far = step; far <= 2 * step; far += step) {
            for (int x = -far; x <= far; x += step) {
                for (int y = -far; y <= far; y += step) {
                    int column = Math.floorMod(ZOrder.column(cell) + x, edge);
                    int row = Math.clamp(ZOrder.row(cell) + y, 0, edge - 1);
                    int region = regionCells.idAt(ZOrder.code(column, row));
                    if (region > 0 && regions.get(region - 1).countryCode.equals(countryCode)) {
                        return region;
                    }
                }
            }
        }
        return 0;
    }

    private Locality onLand(Region region, double lon, double lat, String zone) {
        int town = towns.nearestIn(region.countryCode, lon, lat);
        if (town == TownTree.NONE) {
            town = towns.nearest(lon, lat);
        }
        return new Locality(region.countryCode, region.country, region.code, region.name, zone, townName(town));
    }

    private Locality atSea(double lon, double lat, String zone) {
        int town = towns.nearest(lon, lat);
        String code = "";
        if (town != TownTree.NONE && towns.kilometresTo(town, lon, lat) <= COAST_KM) {
            code = towns.countryOf(town);
        }
        return new Locality(code, countries.getOrDefault(code, ""), "", "", zone, townName(town));
    }

    private String townName(int town) {
        return town == TownTree.NONE ? "" : towns.nameOf(town);
    }

    private Region region(String line) {
        String[] cells = line.split(TAB, -1);
        return new Region(cells[0].intern(), countries.getOrDefault(cells[0], ""), cells[1], cells[2]);
    }

    private static CountryTimeZone zone(String line) {
        String[] cells = line.split(TAB, -1);
        return new CountryTimeZone(cells[0], cells[1].intern());
    }

    static List<String> lines(String name) throws IOException {
        try (var reader = new BufferedReader(new InputStreamReader(resource(name), StandardCharsets.UTF_8))) {
            return reader.lines().toList();
        }
    }

    private static InputStream resource(String name) throws IOException {
        InputStream in = Gazetteer.class.getResourceAsStream(name);
        if (in == null) {
            throw new IOException("no " + name + " beside " + Gazetteer.class.getName());
        }
        return in;
    }

    /** Approximate heap size of the tables in bytes. */
    long heapBytes() {
        return regionCells.heapBytes() + zoneCells.heapBytes() + towns.heapBytes() + districts.heapBytes();
    }
}
