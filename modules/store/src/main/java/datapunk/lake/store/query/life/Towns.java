package datapunk.lake.store.query.life;

import com.fasterxml.jackson.core.JsonGenerator;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.model.Locality;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.timeline.life.Localities;
import datapunk.lake.timeline.life.TownHues;
import datapunk.lake.timeline.life.TownName;
import io.vertx.sqlclient.Row;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** The towns of an account with their hues. */
final class Towns {
    private final Localities localities = new Localities(Gazetteer.load());
    private final Map<TownName, Integer> hues = new HashMap<>();

    Towns(LakeSnapshot snapshot) {
        for (Row row : snapshot.rows("town_hues")) {
            hues.put(new TownName(row.getString(0), row.getString(1)), row.getInteger(2));
        }
    }

    Localities localities() {
        return localities;
    }

    /** The hue of a town. One that is not in the timeline gets it from its name. */
    int hue(TownName name) {
        return hues.getOrDefault(name, Math.floorMod(name.town().hashCode(), TownHues.COUNT));
    }

    /** Writes town, country and hue of a position, 1e-7 degrees. */
    void write(JsonGenerator out, int lon, int lat) throws IOException {
        Locality locality = localities.at(lon, lat);
        LifeJson.locality(out, locality);
        out.writeNumberField("hue", hues.getOrDefault(TownName.of(locality), 0));
    }
}
