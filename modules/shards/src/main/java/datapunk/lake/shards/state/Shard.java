package datapunk.lake.shards.state;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.shards.Peers.Peer;
import datapunk.lake.edge.EdgeConfig;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.regex.Pattern;

/**
 * An entry in a lake's list of shards.
 *
 * @param key what this lake and that shard show each other; empty for this lake itself
 */
public record Shard(String name, String url, String key) {
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,31}");
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d{1,3}){3}|\\[::1]");
    private static final int MAX_PORT = 65_535;

    /** Checks the name and the address; fault {@code shard-invalid}. */
    public static Shard parse(String name, String url, String key) {
        if (!NAME.matcher(name).matches()) {
            throw invalid(
                    "A shard's name starts with a lowercase letter, and has at most 32 lowercase letters, digits and hyphens.");
        }
        if (name.equals("moves")) {
            throw invalid("The name \"moves\" is reserved. Choose another.");
        }
        URI address;
        try {
            address = EdgeConfig.parseUrl(url);
        } catch (IllegalArgumentException _) {
            throw invalid("The address of " + name + " must look like https://eu.example.org, without a path.");
        }
        if (address.getPort() == 0 || address.getPort() > MAX_PORT) {
            throw invalid("The port in the address of " + name + " must be between 1 and " + MAX_PORT + ".");
        }
        var shard = new Shard(name, address.toString(), key);
        if (!address.getScheme().equals("https") && !shard.isLoopback()) {
            throw invalid("The address of " + name + " is " + address + ", but shards need HTTPS unless they are on"
                    + " loopback. Give that lake a certificate or a proxy with one, and set its lake.url.");
        }
        return shard;
    }

    private static FaultException invalid(String detail) {
        return Fault.user("shard-invalid", detail).exception();
    }

    /** Whether only this machine can reach it. */
    public boolean isLoopback() {
        return LOOPBACK.matcher(URI.create(url).getHost()).matches();
    }

    /** The shard as a target of requests. */
    public Peer toPeer(boolean unreachable) {
        return new Peer(name, url, key, unreachable);
    }

    JsonObject toJson() {
        return JsonObject.of("name", name, "url", url, "key", key);
    }

    @Override
    public String toString() {
        return name;
    }
}
