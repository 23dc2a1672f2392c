package datapunk.lake.alerts;

/** The settings for alerts. */
public record AlertsConfig() {
    /** Default rules and no receivers. */
    public static final AlertsConfig DEFAULT = new AlertsConfig();
}
