package datapunk.lake.edge;

import io.netty.handler.ipfilter.IpFilterRuleType;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The reverse proxies whose word on the sender of a request is believed. No name is ever looked up. */
public final class Proxies {
    /** Nobody is believed. */
    public static final Proxies NONE = new Proxies(List.of());

    private static final Pattern SEPARATOR = Pattern.compile("[,\\s]+");
    private static final Pattern WITH_PORT = Pattern.compile("^([0-9.]+|\\[.+]):[0-9]+$");

    private final List<IpSubnetFilterRule> networks;

    private Proxies(List<IpSubnetFilterRule> networks) {
        this.networks = networks;
    }

    /** Reads addresses and networks such as {@code ::1, 172.17.0.0/16}. @throws IllegalArgumentException if not */
    public static Proxies parse(String text) {
        return new Proxies(entries(text).stream().map(Proxies::network).toList());
    }

    private static List<String> entries(String text) {
        return SEPARATOR.splitAsStream(text).filter(entry -> !entry.isEmpty()).toList();
    }

    private static IpSubnetFilterRule network(String text) {
        String[] parts = text.split("/", 2);
        InetAddress address = literal(parts[0]).orElseThrow(() -> wrong(text));
        int all = address.getAddress().length * Byte.SIZE;
        String bits = parts.length == 1 ? Integer.toString(all) : parts[1];
        if (!bits.matches("[1-9][0-9]{0,2}") || Integer.parseInt(bits) > all) {
            throw wrong(text);
        }
        return new IpSubnetFilterRule(address, Integer.parseInt(bits), IpFilterRuleType.ACCEPT);
    }

    private static IllegalArgumentException wrong(String text) {
        return new IllegalArgumentException("Invalid lake.proxies \"" + text
                + "\". List the addresses or networks of your proxies, such as 127.0.0.1, ::1, 172.17.0.0/16.");
    }

    static Optional<InetAddress> literal(String text) {
        return Optional.ofNullable(NetUtil.createInetAddressFromIpAddressString(text));
    }

    /** Whether there are none. */
    public boolean isEmpty() {
        return networks.isEmpty();
    }

    /** Whether an IP address is that of a proxy. */
    public boolean trusts(String address) {
        return !isEmpty()
                && literal(address)
                        .map(found -> new InetSocketAddress(found, 0))
                        .filter(found -> networks.stream().anyMatch(network -> network.matches(found)))
                        .isPresent();
    }

    /**
     * The IP address of a sender. Each proxy appends whom it has heard, so the header is read from its end, up to the
     * first address that is no proxy; the sender may have made up whatever stands before that.
     *
     * @param peer the other end of the connection
     * @param forwardedFor all lines of {@code X-Forwarded-For}
     */
    public String sender(String peer, List<String> forwardedFor) {
        String sender = peer;
        for (String entry : entries(String.join(",", forwardedFor)).reversed()) {
            Optional<InetAddress> named = literal(WITH_PORT.matcher(entry).replaceFirst("$1"));
            if (named.isEmpty() || !trusts(sender)) {
                break;
            }
            sender = named.get().getHostAddress();
        }
        return sender;
    }
}
