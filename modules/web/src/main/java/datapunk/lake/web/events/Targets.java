package datapunk.lake.web.events;

import datapunk.lake.bus.Fault;
import datapunk.lake.web.auth.PrivateNetwork;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Set;
import java.util.regex.Pattern;

/** Where webhooks may point. */
final class Targets {
    private static final int LONGEST = 2_000;
    private static final Pattern SCHEME = Pattern.compile("https?://.*");

    /** Services of clouds that hand out the credentials of a machine, and are not link-local as most of them are. */
    private static final Set<InetAddress> METADATA =
            Set.of(InetAddress.ofLiteral("fd00:ec2::254"), InetAddress.ofLiteral("100.100.100.200"));

    private Targets() {}

    /** Reads the address of a webhook; fault {@code url-malformed}. */
    static URI url(String text) {
        Fault wrong = Fault.user(
                "url-malformed",
                "The webhook URL must start with http:// or https://, such as"
                        + " http://homeassistant.local:8123/api/webhook/lake.");
        try {
            var url = new URI(text);
            if (text.length() > LONGEST
                    || !SCHEME.matcher(text).matches()
                    || url.getHost() == null
                    || url.getPort() == 0
                    || url.getPort() > 65_535) {
                throw wrong.exception();
            }
            return new URI(url.toASCIIString());
        } catch (URISyntaxException e) {
            throw wrong.exception();
        }
    }

    /** Whether the lake posts to an address. @param atHome whether for its owner, who alone may reach its machine and network */
    static boolean allows(InetAddress address, boolean atHome) {
        if (address.isLinkLocalAddress()
                || address.isAnyLocalAddress()
                || address.isMulticastAddress()
                || METADATA.contains(address)) {
            return false;
        }
        // Behind a first byte of 0 are also the IPv6 addresses that wrap one of IPv4.
        return atHome || !PrivateNetwork.contains(address) && address.getAddress()[0] != 0;
    }
}
