package datapunk.lake.edge.outbound;

import java.net.InetAddress;
import java.util.Set;

/** The addresses that an account may point the lake at, with a webhook or a connection. */
public final class OutboundAddresses {
    /** Services of clouds that hand out the credentials of a machine, and are not link-local as most of them are. */
    private static final Set<InetAddress> METADATA =
            Set.of(InetAddress.ofLiteral("fd00:ec2::254"), InetAddress.ofLiteral("100.100.100.200"));

    private OutboundAddresses() {}

    /**
     * Returns whether the lake connects to an address.
     *
     * @param atHome whether it acts for its owner, who alone may reach its machine and network
     */
    public static boolean allows(InetAddress address, boolean atHome) {
        if (address.isLinkLocalAddress()
                || address.isAnyLocalAddress()
                || address.isMulticastAddress()
                || METADATA.contains(address)) {
            return false;
        }
        // Behind a first byte of 0 are also the IPv6 addresses that wrap one of IPv4.
        return atHome || (!PrivateNetwork.contains(address) && address.getAddress()[0] != 0);
    }
}
