package datapunk.lake.app.run;

import datapunk.lake.app.config.ConfigException;
import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.edge.BrowserPorts;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.util.Optional;

/** Checks whether the port is free, before anything else is started. */
final class FreePort {
    private static final int MAX_TRIED = 100;
    private static final int MAX_PORT = 65_535;

    private FreePort() {}

    /** A warning if the configured port is one that browsers block. */
    static Optional<String> warning(LakeConfig config) {
        return BrowserPorts.isBlocked(config.port())
                ? Optional.of("Browsers block port " + config.port()
                        + ", so the web interface will not open. Choose another port with LAKE_PORT.")
                : Optional.empty();
    }

    /** @throws ConfigException when the port cannot be used */
    static void check(LakeConfig config) {
        if (config.port() == 0) {
            return;
        }
        try {
            bind(config);
        } catch (UnknownHostException e) {
            throw new ConfigException("Invalid lake.host \"" + config.host() + "\". Use an address of this machine.");
        } catch (BindException e) {
            throw new ConfigException(sentence(config, String.valueOf(e.getMessage())));
        } catch (IOException e) {
            throw new ConfigException(
                    "Cannot listen on " + config.host() + ":" + config.port() + ": " + e.getMessage() + ".");
        }
    }

    /**
     * The configuration with its own port if that is free, else with the next free one that browsers accept.
     *
     * @throws ConfigException if there is none
     */
    static LakeConfig next(LakeConfig config) {
        for (int port = config.port(); port < config.port() + MAX_TRIED && port <= MAX_PORT; port++) {
            LakeConfig candidate = config.onPort(port);
            boolean usable = port == config.port() || !BrowserPorts.isBlocked(port);
            if (port == 0 || (usable && isFree(candidate))) {
                return candidate;
            }
        }
        check(config);
        return config;
    }

    private static boolean isFree(LakeConfig config) {
        try {
            bind(config);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static void bind(LakeConfig config) throws IOException {
        try (var socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getByName(config.host()), config.port()));
        }
    }

    private static String sentence(LakeConfig config, String why) {
        if (why.contains("in use")) {
            return config.host() + ":" + config.port()
                    + " is already in use. Stop the other program, or choose another port with LAKE_PORT.";
        }
        return why.contains("ermission")
                ? "Only root can listen on port " + config.port() + ". Choose a port above 1023 with LAKE_PORT."
                : "Invalid lake.host \"" + config.host() + "\". Use an address of this machine.";
    }
}
