package datapunk.lake.shards.placement;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;

/** The faults that all strategies share. */
final class PlacementFaults {
    private PlacementFaults() {}

    static FaultException invalid(String detail) {
        return Fault.user("strategy-invalid", detail).exception();
    }

    static FaultException unplaced(String detail) {
        return Fault.user("account-unplaced", detail).exception();
    }
}
