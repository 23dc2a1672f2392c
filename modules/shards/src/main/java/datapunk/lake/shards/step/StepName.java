package datapunk.lake.shards.step;

import datapunk.lake.bus.Fault;
import java.util.Locale;
import java.util.stream.Stream;

/** What the coordinator can ask of a shard. Each step can be repeated, and is refused once its epoch is outdated. */
public enum StepName {
    /** Reads only the account's residence. */
    FIND,
    /** Describes the lake, and what it has of the account. */
    INSPECT,
    /** On the source: adds up the account's size, and lists what stands in the way. */
    MEASURE,
    /** On the source: lets the target read the account. */
    OFFER,
    /** On the target: reserves the account's number and name. */
    RECEIVE,
    /** On the target: copies the originals. */
    ORIGINALS,
    /** On the source: stops all writes. */
    FENCE,
    /** On the target: copies any further originals, and then copies, verifies and commits the rows. */
    ROWS,
    /** On the source: gives up the account for good. */
    LEAVE,
    /** On the target: accepts writes. */
    ACTIVATE,
    /** On the source: gives up the move, and accepts writes again. */
    RELEASE;

    String code() {
        return name().toLowerCase(Locale.ROOT);
    }

    static StepName parse(String code) {
        return Stream.of(values())
                .filter(step -> step.code().equals(code))
                .findAny()
                .orElseThrow(() -> Fault.missing("route-unknown", "Unknown step. See /api/openapi.yaml.")
                        .exception());
    }
}
