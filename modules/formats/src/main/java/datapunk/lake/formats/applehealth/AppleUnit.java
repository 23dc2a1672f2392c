package datapunk.lake.formats.applehealth;

import java.util.HashMap;
import java.util.Map;

/**
 * A unit in which Apple Health may write a number. The phone's language and settings choose it, so the same number may
 * come in miles today and in kilometres tomorrow; here it always becomes the same one.
 *
 * @param name the unit of the lake, or the one that was stated when there is no other
 * @param factor by which a number is multiplied
 * @param offset that is added afterwards
 */
public record AppleUnit(String name, double factor, double offset) {
    /** HealthKit writes a percentage as a share of 1. */
    private static final AppleUnit PERCENT = new AppleUnit("%", 100, 0);

    private static final int DIGITS = 6;
    private static final Map<String, AppleUnit> KNOWN = new HashMap<>();

    static {
        add("1", "count", 1);
        add("1/min", "count/min", 1, "count/s", 60, "Hz", 60);
        add("kcal", "kcal", 1, "Cal", 1, "kJ", 1 / 4.184, "cal", 0.001, "J", 1 / 4184.0);
        add("m", "m", 1, "km", 1000, "cm", 0.01, "mm", 0.001, "mi", 1609.344, "yd", 0.9144, "ft", 0.3048, "in", 0.0254);
        add("kg", "kg", 1, "lb", 0.45359237, "st", 6.35029318, "oz", 0.028349523125);
        add("m/s", "m/s", 1, "km/hr", 1 / 3.6, "km/h", 1 / 3.6, "mi/hr", 0.44704, "mph", 0.44704, "ft/s", 0.3048);
        add("°C", "degC", 1);
        KNOWN.put("degF", new AppleUnit("°C", 1 / 1.8, -32 / 1.8));
        KNOWN.put("K", new AppleUnit("°C", 1, -273.15));
        add("mmHg", "mmHg", 1, "kPa", 7.500616827, "inHg", 25.4, "cmAq", 0.735559121);
        add("mmol/L", "mmol/L", 1, "mg/dL", 1 / 18.01558800000541);
        add("mL", "mL", 1, "L", 1000, "dL", 100, "cL", 10, "fl_oz_us", 29.5735295625, "fl_oz_imp", 28.4130625);
        add("mL", "cup_us", 236.5882365, "cup_imp", 284.130625, "pt_us", 473.176473, "pt_imp", 568.26125);
        KNOWN.put("%", PERCENT);
    }

    private static void add(String name, Object... unitsAndFactors) {
        for (int i = 0; i < unitsAndFactors.length; i += 2) {
            double factor = ((Number) unitsAndFactors[i + 1]).doubleValue();
            KNOWN.put((String) unitsAndFactors[i], new AppleUnit(name, factor, 0));
        }
    }

    /** The unit that is written like this. Millimoles name what they count: {@code mmol<180.15>/L}. */
    public static AppleUnit of(String stated) {
        AppleUnit known = KNOWN.get(stated);
        if (known != null) {
            return known;
        }
        boolean moles = stated.startsWith("mmol<") && stated.endsWith(">/L");
        return new AppleUnit(moles ? "mmol/L" : stated, 1, 0);
    }

    /**
     * The number in the unit of the lake. A converted one has six digits, as Apple writes them, so that it is the same
     * whatever it was converted from.
     */
    public double convert(double value) {
        if (factor == 1 && offset == 0 || this == PERCENT && value > 1) {
            return value;
        }
        double converted = value * factor + offset;
        int decimals = DIGITS - 1 - (int) Math.floor(Math.log10(Math.abs(converted)));
        if (converted == 0 || decimals < 0 || decimals > 15) {
            return converted;
        }
        double scale = Math.pow(10, decimals);
        return Math.rint(converted * scale) / scale;
    }
}
