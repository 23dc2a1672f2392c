package datapunk.lake.objects.bucket;

import datapunk.lake.objects.StoreException;
import datapunk.lake.objects.StoreException.Kind;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import software.amazon.awssdk.awscore.exception.AwsServiceException;

/** Explains failed requests. Only the code of a server's error is used, because its text may repeat the credentials. */
final class BucketErrors {
    /** What servers answer to a signature for another region. A response to HEAD has only its status. */
    private static final Set<String> WRONG_REGION = Set.of(
            "AuthorizationHeaderMalformed",
            "IllegalLocationConstraintException",
            "InvalidRegion",
            "PermanentRedirect",
            "HTTP 301",
            "HTTP 400");

    private final Provider provider;
    private final BucketAccess access;

    BucketErrors(Provider provider, BucketAccess access) {
        this.provider = provider;
        this.access = access;
    }

    StoreException explain(BucketUrl url, RuntimeException error) {
        return error instanceof AwsServiceException response ? refusal(url, response) : unreachable(url, error);
    }

    private StoreException refusal(BucketUrl url, AwsServiceException response) {
        int status = response.statusCode();
        var details = Optional.ofNullable(response.awsErrorDetails());
        String code = details.map(found -> found.errorCode())
                .filter(text -> text.matches("[A-Za-z]{1,60}"))
                .orElse("HTTP " + status);
        Optional<String> region = details.map(found -> found.sdkHttpResponse())
                .flatMap(http -> http.firstMatchingHeader("x-amz-bucket-region"))
                .filter(text -> text.matches("[a-z0-9-]{1,40}"));
        if (region.isPresent() && (status == 301 || status == 400) && !region.equals(access.region())) {
            return refused(
                    "The bucket " + url.root() + " is in the region " + region.get() + ". Set " + name("region") + ".");
        }
        if (provider == Provider.S3 && WRONG_REGION.contains(code)) {
            return refused(
                    server() + " refused the request for " + url + " (" + code + "), probably because of the region "
                            + access.region().orElse(ClientSetup.S3_REGION)
                            + ". Set " + name("region") + " to the bucket's region, or check "
                            + name("endpoint") + ".");
        }
        if (status >= 500 || status == 429 || status == 408 || code.equals("RequestTimeout")) {
            return new StoreException(
                    Kind.UNAVAILABLE, server() + " failed for " + url + " (" + code + "). Try again later.");
        }
        return switch (code) {
            case "NoSuchKey" -> new StoreException(Kind.MISSING, url + " does not exist.");
            case "NoSuchBucket" ->
                refused("The bucket " + url.root() + " does not exist on " + server()
                        + ". Check its name, or create it.");
            case "InvalidAccessKeyId", "SignatureDoesNotMatch", "InvalidSecurity", "InvalidToken", "ExpiredToken" ->
                refused(server() + " rejected the credentials (" + code + "). Check " + nameKeys() + ".");
            case "AccessDenied", "HTTP 403" ->
                refused("Access to " + url + " was denied. Check the key's permissions on the bucket.");
            case "RequestTimeTooSkewed" ->
                refused(server() + " rejected the time of the request. Correct this machine's clock.");
            case "PreconditionFailed", "HTTP 412" -> refused(url + " changed while it was downloaded. Try again.");
            case "InvalidObjectState" -> refused(url + " is archived. Restore it in the bucket first.");
            default ->
                refused(server() + " refused the request for " + url + " (" + code + "). Check the URL and "
                        + name("endpoint") + ".");
        };
    }

    private StoreException unreachable(BucketUrl url, RuntimeException error) {
        Throwable root = error;
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateException) {
                return refused("The certificate of " + server() + " is not trusted, or is for another host. Check "
                        + name("endpoint")
                        + (provider == Provider.S3 && access.isFromSettings() ? " and lake.s3.ca." : "."));
            }
            root = cause;
        }
        String why = root instanceof UnknownHostException
                ? "unknown host"
                : Objects.requireNonNullElse(root.getMessage(), root.getClass().getSimpleName());
        return new StoreException(
                Kind.UNAVAILABLE,
                "Cannot reach " + server() + " for " + url + ": " + why + ". Check the network and " + name("endpoint")
                        + ".");
    }

    private String name(String field) {
        return access.isFromSettings() ? provider.setting(field) : "the " + field;
    }

    private String nameKeys() {
        return access.isFromSettings()
                ? provider.keySettings() + ", or " + provider.accessKeyVariable() + " and "
                        + provider.secretKeyVariable()
                : "the access key and the secret key";
    }

    private String server() {
        return access.endpoint()
                .map(Object::toString)
                .orElse(provider == Provider.GS ? "Google Cloud Storage" : "Amazon S3");
    }

    private static StoreException refused(String message) {
        return new StoreException(Kind.REFUSED, message);
    }
}
