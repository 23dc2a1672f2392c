package datapunk.lake.bus.json;

/** A record that {@link RecordJson} writes as something other than its components. */
public interface JsonValue {
    /** Returns what is written in its place. */
    Object toJson();
}
