package datapunk.lake.app.run;

/** How a process starts on a data folder. */
public enum StartMode {
    /** As the first one. */
    FIRST,
    /** Like {@link #FIRST}, but only for the duration of a command, so it begins no long work of its own. */
    TEMPORARY,
    /** In addition to running processes, on the next free port; as the first one when none runs. */
    JOINING,
    /** Like {@link #JOINING}, but only on the configured port. */
    JOINING_AT_PORT
}
