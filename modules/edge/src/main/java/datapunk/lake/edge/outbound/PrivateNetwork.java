package datapunk.lake.edge.outbound;

import java.net.Inet6Address;
import java.net.InetAddress;

/** The addresses that the lake can reach but strangers cannot. */
public final class PrivateNetwork {
    private PrivateNetwork() {}

    /** Whether an address belongs to this machine or to a network that is not public. */
    public static boolean contains(InetAddress address) {
        int first = Byte.toUnsignedInt(address.getAddress()[0]);
        int second = Byte.toUnsignedInt(address.getAddress()[1]);
        boolean uniqueLocal = address instanceof Inet6Address && (first & 0xfe) == 0xfc;
        boolean carrier = !(address instanceof Inet6Address) && first == 100 && (second & 0xc0) == 64;
        return uniqueLocal
                || carrier
                || address.isLoopbackAddress()
                || address.isSiteLocalAddress()
                || address.isLinkLocalAddress()
                || address.isAnyLocalAddress()
                || address.isMulticastAddress();
    }
}
