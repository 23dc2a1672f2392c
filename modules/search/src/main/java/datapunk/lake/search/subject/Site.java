package datapunk.lake.search.subject;

import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.model.Locality;
import datapunk.lake.search.index.DerivedRecords;
import datapunk.lake.search.subject.Fact.Label;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** Where something happened. Whatever is not known is empty, such as the place of a walk through a town. */
public record Site(String placeId, String name, Locality locality) {
    /** Nothing is known. */
    public static final Site UNKNOWN = new Site(Locality.UNKNOWN);

    /** Somewhere in a locality. */
    public Site(Locality locality) {
        this("", "", locality);
    }

    /** Finds the locality of a position in 1e-7 degrees. */
    public static Locality locate(int lon, int lat) {
        return Gazetteer.load().localityOfCell(DerivedRecords.cell(lon, lat));
    }

    /** Finds the locality of a town or home, whose {@code lon} and {@code lat} are in degrees. */
    public static Locality locate(JsonObject point) {
        return locate((int) Math.round(point.getDouble("lon") * 1e7), (int) Math.round(point.getDouble("lat") * 1e7));
    }

    /** Returns the town, region or country that contains the way to another site. */
    public Site widenTo(Site other) {
        Locality there = other.locality;
        if (!locality.countryCode().equals(there.countryCode())) {
            return UNKNOWN;
        }
        String region = locality.region().equals(there.region()) ? there.region() : "";
        String town = locality.town().equals(there.town()) ? there.town() : "";
        return new Site(new Locality(there.countryCode(), there.country(), "", region, locality.timeZone(), town));
    }

    /** Returns the name of the place, or else of the town. */
    String describe() {
        return name.isEmpty() ? locality.town() : name;
    }

    /** Returns its place, town or country, if that is known. */
    List<Label> label(Grouping by) {
        Label label = switch (by) {
            case PLACE -> new Label(placeId, name, locality.town());
            case TOWN -> new Label(locality.countryCode() + locality.town(), locality.town(), locality.country());
            default -> new Label(locality.countryCode(), locality.country(), "");
        };
        return label.name().isEmpty() ? List.of() : List.of(label);
    }
}
