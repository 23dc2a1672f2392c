package datapunk.lake.cluster.spec;

import java.util.Map;
import java.util.Set;

/**
 * One machine of a cluster.
 *
 * @param address its IPv4 address
 * @param settings lake settings for this host alone
 */
public record Host(String name, String address, Set<Role> roles, Map<String, String> settings) {
    public Host {
        roles = Set.copyOf(roles);
        settings = Map.copyOf(settings);
    }

    /** Whether it has this role. */
    public boolean runs(Role role) {
        return roles.contains(role);
    }
}
