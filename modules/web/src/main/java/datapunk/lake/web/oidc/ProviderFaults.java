package datapunk.lake.web.oidc;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;

/** The ways in which a provider can fail. Their details are shown before sign-in, so they contain no secrets. */
final class ProviderFaults {
    private ProviderFaults() {}

    /** The provider gave no response. A later attempt may succeed. */
    static FaultException unreachable(String reason) {
        return Fault.outside("oidc-unreachable", "The sign-in provider is not available: " + reason + ".")
                .exception();
    }

    /** The provider's response cannot be accepted. The administrator has to correct something. */
    static FaultException invalid(String detail) {
        return Fault.outside("oidc-failed", detail).exception();
    }
}
