package datapunk.lake.shards.placement;

import datapunk.lake.geo.Gazetteer;
import datapunk.lake.model.account.Home;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.GeometryFactory;
import org.locationtech.jts.geom.Point;

/**
 * Places accounts by their home. A home on the border between two polygons belongs to the first.
 *
 * @param fallback the shard for homes outside all regions; without one they are refused
 */
public record RegionPlacement(List<Region> regions, Optional<String> fallback) implements Placement {
    /** The DE-9IM pattern of two areas whose interiors meet. Sharing a border is no overlap. */
    static final String OVERLAP = "T********";

    /**
     * The homes that one shard takes.
     *
     * @param countries ISO 3166-1 alpha-2 codes
     * @param area valid polygons in WGS 84 degrees, or an empty geometry; nobody may modify it
     */
    public record Region(String shard, List<String> countries, Geometry area) {
        public Region {
            countries = countries.stream().distinct().sorted().toList();
            if (countries.isEmpty() && area.isEmpty()) {
                throw PlacementFaults.invalid("The region of " + shard + " needs countries or an area.");
            }
        }
    }

    public RegionPlacement {
        regions = List.copyOf(regions);
        if (regions.isEmpty()) {
            throw PlacementFaults.invalid("The region strategy needs at least one region.");
        }
    }

    /** A strategy whose countries exist and whose shards have no place in common. Large areas take a second. */
    public static RegionPlacement checked(List<Region> regions, Optional<String> fallback) {
        for (Region region : regions) {
            for (String country : region.countries()) {
                if (!Gazetteer.load().isCountry(country)) {
                    throw PlacementFaults.invalid(CountryMap.describeUnknown(country));
                }
            }
            Set<String> beneath = CountryMap.findCountriesIn(region.area());
            regions.stream()
                    .filter(other -> !other.shard().equals(region.shard()))
                    .forEach(other -> requireApart(region, beneath, other));
        }
        return new RegionPlacement(regions, fallback);
    }

    private static void requireApart(Region region, Set<String> beneath, Region other) {
        String both = "The regions of " + region.shard() + " and " + other.shard() + " overlap";
        for (String country : other.countries()) {
            if (region.countries().contains(country)) {
                throw PlacementFaults.invalid(both + ": both list " + country + ".");
            }
            if (beneath.contains(country)) {
                throw PlacementFaults.invalid(
                        both + ": the area of " + region.shard() + " covers a part of " + country + ".");
            }
        }
        if (region.area().relate(other.area(), OVERLAP)) {
            Point at = region.area().intersection(other.area()).getInteriorPoint();
            throw PlacementFaults.invalid(both + " near " + new Home.Position(at.getY(), at.getX()) + ".");
        }
    }

    @Override
    public String place(int account, Optional<Home> stated) {
        Home home = stated.orElseThrow(() -> PlacementFaults.unplaced(
                "Accounts are placed by region, so the member needs a home (--home): a country or a position."));
        Optional<String> shard = switch (home) {
            case Home.Country(String code) -> findByCountry(code).or(() -> refuseIfInArea(code));
            case Home.Position position -> findByPosition(position);
        };
        return shard.or(() -> fallback)
                .orElseThrow(() -> PlacementFaults.unplaced("No region contains the home " + home
                        + ". Add it to a region of the strategy, or name a fallback shard."));
    }

    private Optional<String> findByCountry(String code) {
        return find(region -> region.countries().contains(code));
    }

    private Optional<String> findByPosition(Home.Position home) {
        Point point = new GeometryFactory().createPoint(new Coordinate(home.lon(), home.lat()));
        return find(region -> region.area().intersects(point)).or(() -> findByCountry(CountryMap.findCountryAt(home)));
    }

    /** The country alone does not tell whether the home is inside the area. */
    private Optional<String> refuseIfInArea(String code) {
        find(region -> CountryMap.findCountriesIn(region.area()).contains(code)).ifPresent(shard -> {
            throw PlacementFaults.unplaced("No region lists " + code + ", but the area of " + shard
                    + " reaches into it. Give the home as a position.");
        });
        return Optional.empty();
    }

    private Optional<String> find(Predicate<Region> wanted) {
        return regions.stream().filter(wanted).map(Region::shard).findFirst();
    }

    @Override
    public Set<String> shards() {
        return Stream.concat(regions.stream().map(Region::shard), fallback.stream())
                .collect(Collectors.toUnmodifiableSet());
    }
}
