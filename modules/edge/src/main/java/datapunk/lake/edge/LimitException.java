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
        String cause = switch (allowance.limit()) {
            case RateLimits.WRONG -> "Too many invalid keys from this address. Check your key. Nothing was stored.";
            case RateLimits.SHARE -> "Too many requests for share links from this address.";
            case PasswordLimits.ADDRESS -> "Too many wrong passwords from this address.";
            case PasswordLimits.NAME -> "Too many wrong passwords for this name or link.";
            default -> "Too many requests from this " + allowance.limit() + ". Nothing was stored.";
        };
        return new Fault(
                Fault.Category.CAPACITY,
                "rate-limited",
                cause + " Retry in " + allowance.resetSeconds() + " s. The limit is set by lake.limit."
                        + allowance.limit() + ".");
    }
}
