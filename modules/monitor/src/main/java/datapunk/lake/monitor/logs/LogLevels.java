package datapunk.lake.monitor.logs;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;

/** The log level of this process. */
public final class LogLevels {
    /** What to tell someone who gave another name. */
    public static final String ADVICE = "Use SEVERE, WARNING, INFO or FINE.";

    private static final List<Level> LEVELS = List.of(Level.SEVERE, Level.WARNING, Level.INFO, Level.FINE);

    /** Held here because a logger loses its level once it is collected. */
    private static final Logger LAKE = Logger.getLogger("datapunk.lake");

    private LogLevels() {}

    /** The documented level with this name, in any case. */
    public static Optional<Level> named(String name) {
        return LEVELS.stream()
                .filter(level -> level.getName().equals(name.toUpperCase(Locale.ROOT)))
                .findFirst();
    }

    /** Sets the level. Libraries stay at INFO or above, because below it they log URLs, keys and query values. */
    public static void set(Level level) {
        LAKE.setLevel(level);
        Logger.getLogger("").setLevel(level.intValue() < Level.INFO.intValue() ? Level.INFO : level);
    }

    /** The current level. */
    public static Level current() {
        return Optional.ofNullable(LAKE.getLevel()).orElse(Level.INFO);
    }
}
