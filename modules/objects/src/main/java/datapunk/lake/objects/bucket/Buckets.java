package datapunk.lake.objects.bucket;

import datapunk.lake.objects.ObjectStore;
import datapunk.lake.objects.StoreException;
import java.util.EnumMap;
import java.util.Map;

/** Opens buckets. The client library is loaded by the first request, so a lake without buckets never loads it. */
public final class Buckets {
    /** No credentials for any provider. */
    public static final Buckets NONE = new Buckets(Map.of(), Map.of());

    private final Map<Provider, BucketAccess> access;
    private final Map<Provider, String> problems;
    private final Map<Provider, BucketClient> clients = new EnumMap<>(Provider.class);

    /**
     * Uses these settings.
     *
     * @param access has no entry for a provider without credentials
     * @param problems why the environment variables of a provider are unusable; only its users are told
     */
    public Buckets(Map<Provider, BucketAccess> access, Map<Provider, String> problems) {
        this.access = Map.copyOf(access);
        this.problems = Map.copyOf(problems);
    }

    /** The settings of each provider that has credentials. */
    public Map<Provider, BucketAccess> access() {
        return access;
    }

    /** The objects below a prefix. Nothing is checked until the store is used. */
    public ObjectStore open(BucketUrl prefix) {
        return new BucketStore(this, prefix);
    }

    /** Why a provider has no entry in {@link #access}, and what to do. */
    public String problem(Provider provider) {
        return problems.getOrDefault(provider, noCredentials(provider));
    }

    private static String noCredentials(Provider provider) {
        return "No credentials for " + provider.scheme() + ":// URLs. Set " + provider.keySettings() + " (or "
                + provider.accessKeyVariable() + " and " + provider.secretKeyVariable() + ")"
                + (provider == Provider.GS ? " to an HMAC key" : "") + ", and restart the lake if it is running.";
    }

    synchronized BucketClient client(Provider provider) throws StoreException {
        BucketClient client = clients.get(provider);
        if (client == null) {
            BucketAccess settings = access.get(provider);
            if (settings == null) {
                throw new StoreException(StoreException.Kind.REFUSED, problem(provider));
            }
            client = new BucketClient(provider, settings);
            clients.put(provider, client);
        }
        return client;
    }
}
