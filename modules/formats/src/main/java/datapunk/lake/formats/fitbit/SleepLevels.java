package datapunk.lake.formats.fitbit;

import datapunk.lake.formats.health.SleepPhase;
import datapunk.lake.formats.health.StatedValues;
import java.util.Locale;

/** The titles of sleep stages, in both of Fitbit's vocabularies. */
final class SleepLevels {
    private SleepLevels() {}

    /** The title of a level in any case. */
    static String title(String level) {
        String name = level.toLowerCase(Locale.ROOT);
        return switch (name) {
            case "deep" -> SleepPhase.DEEP.title();
            case "light" -> SleepPhase.LIGHT.title();
            case "rem" -> SleepPhase.REM.title();
            case "wake", "awake" -> SleepPhase.AWAKE.title();
            case "asleep" -> SleepPhase.ASLEEP.title();
            default -> StatedValues.words(name);
        };
    }
}
