package datapunk.lake.app.run;

import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.app.net.HostName;
import datapunk.lake.edge.OwnCertificate;
import io.netty.util.NetUtil;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Decides whether a lake needs a certificate of its own, and for which names. */
final class TransportSecurity {
    private TransportSecurity() {}

    /** Present if the lake listens beyond loopback and its settings do not say how that is secured. */
    static Optional<OwnCertificate> findOwnCertificate(LakeConfig config) {
        if (isLoopback(config.host()) || !config.edge().leavesTransportOpen()) {
            return Optional.empty();
        }
        String host = config.edge().url().map(URI::getHost).orElseGet(() -> NetworkAddress.ofListener(config.host()));
        return Optional.of(new OwnCertificate(config.data().resolve("tls"), host, listOtherHosts()));
    }

    private static boolean isLoopback(String host) {
        InetAddress address = NetUtil.createInetAddressFromIpAddressString(host);
        return address == null ? host.equalsIgnoreCase("localhost") : address.isLoopbackAddress();
    }

    /** IPv6 addresses are left out, because many of them change daily. */
    private static List<String> listOtherHosts() {
        List<String> hosts = new ArrayList<>(List.of("localhost", "::1"));
        HostName.read()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .filter(name -> name.matches("[a-z0-9][a-z0-9.-]*"))
                .ifPresent(name -> hosts.addAll(name.contains(".") ? List.of(name) : List.of(name, name + ".local")));
        NetUtil.NETWORK_INTERFACES.stream()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(Inet4Address.class::isInstance)
                .forEach(address -> hosts.add(address.getHostAddress()));
        return hosts;
    }
}
