package datapunk.lake.geo;

import java.time.ZoneId;
import java.util.HashMap;
import java.util.Map;

/** Tells on which side of the equator most of a time zone lies. */
public final class Hemispheres {
    /** The distance between the cells that are looked up: about 80 km, which finds Mauritius and Samoa. */
    private static final int STEP = 1 << 7;

    private static final Map<String, Integer> SOUTHERN_LEAD = countCells();

    private Hemispheres() {}

    /** Whether a zone is mostly south of the equator. UTC and other fixed offsets are not. */
    public static boolean isSouthern(ZoneId zone) {
        Integer lead = SOUTHERN_LEAD.get(zone.getId());
        if (lead != null) {
            return lead > 0;
        }
        // Browsers still use former names, such as America/Buenos_Aires.
        return SOUTHERN_LEAD.entrySet().stream()
                .filter(known -> known.getValue() > 0)
                .anyMatch(known -> ZoneId.of(known.getKey()).getRules().equals(zone.getRules()));
    }

    /** For each zone on land, its southern cells minus its northern ones. */
    private static Map<String, Integer> countCells() {
        Map<String, Integer> leads = new HashMap<>();
        int edge = 1 << Gazetteer.LEVEL;
        for (int row = 0; row < edge; row += STEP) {
            int side = ZOrder.lat(row, Gazetteer.LEVEL) < 0 ? 1 : -1;
            for (int column = 0; column < edge; column += STEP) {
                leads.merge(Gazetteer.load().timeZoneOfCell(ZOrder.code(column, row)), side, Integer::sum);
            }
        }
        leads.replaceAll((name, lead) -> name.startsWith("Etc/") ? 0 : lead);
        return Map.copyOf(leads);
    }
}
