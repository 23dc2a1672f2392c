package datapunk.lake.edge;

import datapunk.lake.bus.Fault;

/** A request is beyond a limit. */
public final class LimitException extends RuntimeException {
    private static final long serialVersionUID = 1;
    private final transient Allowance allowance;

    /** The refusal of a limit. */
    public LimitException(Allowance allowance) {
        super(allowance.limit(), null, false, false);
        this.allowance = allowance;
    }

    /** What the limit said. */
    public Allowance allowance() {
        return allowance;
    }

    /** The fault {@code rate-limited}. */
    public Fault fault() {
        String cause = allowance.limit().equals(RateLimits.WRONG)
                ? "Too many invalid keys from this address. Check your key."
                : "Too many requests from this " + allowance.limit() + ".";
        return new Fault(
                Fault.Category.CAPACITY,
                "rate-limited",
                cause + " Nothing was stored. Retry in " + allowance.resetSeconds()
                        + " s. The limit is set by lake.limit." + allowance.limit() + ".");
    }
}
