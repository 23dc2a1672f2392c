package datapunk.lake.web.backup;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.backup.BackupApi.Bucket;
import datapunk.lake.edge.outbound.OutboundAddresses;
import datapunk.lake.web.request.BodyFields;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads a bucket from a request, and checks the parts that decide where the lake connects. No message repeats a key. */
final class BucketFields {
    private BucketFields() {}

    /** An empty endpoint or region counts as absent. */
    static Bucket read(BodyFields body) {
        Optional<String> region = findText(body, "region");
        // Without an endpoint, the region becomes a part of the host name.
        if (region.filter(name -> !name.matches("[\\w-]{1,64}")).isPresent()) {
            throw refuse("A region has only letters, digits and hyphens, such as eu-central-1.");
        }
        return new Bucket(
                requireText(body, "url"),
                requireText(body, "accessKey"),
                requireText(body, "secretKey"),
                findText(body, "endpoint"),
                region);
    }

    private static Optional<String> findText(BodyFields body, String field) {
        String expected = "text without control characters";
        return body.find(
                        field,
                        String.class,
                        expected,
                        text -> text.strip().chars().noneMatch(Character::isISOControl))
                .map(String::strip)
                .filter(Predicate.not(String::isEmpty));
    }

    private static String requireText(BodyFields body, String field) {
        return findText(body, field).orElseThrow(() -> BodyFields.invalid(field, "text that is not empty"));
    }

    /** Returns the bucket if the lake may connect to every address of its endpoint. Blocks to look them up. */
    static Bucket requireAllowed(Bucket bucket) {
        bucket.endpoint().map(BucketFields::readHost).ifPresent(host -> {
            try {
                if (!Stream.of(InetAddress.getAllByName(host)).allMatch(one -> OutboundAddresses.allows(one, true))) {
                    throw Fault.user("address-forbidden", "The lake does not connect to the address of " + host + ".")
                            .exception();
                }
            } catch (UnknownHostException _) {
                throw refuse("The host " + host + " was not found. Check the endpoint.");
            }
        });
        return bucket;
    }

    private static String readHost(String endpoint) {
        String usage = "The endpoint must be like https://s3.example.com or http://192.168.1.20:9000.";
        try {
            String host = new URI(endpoint).getHost();
            if (host == null || !endpoint.matches("https?://[^/@?#]+/?")) {
                throw refuse(usage);
            }
            return host;
        } catch (URISyntaxException _) {
            throw refuse(usage);
        }
    }

    private static FaultException refuse(String detail) {
        return Fault.user("backup-bucket-invalid", detail).exception();
    }
}
