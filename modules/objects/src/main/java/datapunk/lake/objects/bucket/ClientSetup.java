package datapunk.lake.objects.bucket;

import datapunk.lake.objects.StoreException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/**
 * Configures the client library. Credentials, region and defaults mode are always given and profile files are ignored,
 * because the library would otherwise ask the instance metadata service for them.
 */
final class ClientSetup {
    static final String S3_REGION = "us-east-1";

    private static final URI GOOGLE = URI.create("https://storage.googleapis.com");
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(30);
    /** A blocked write has no timeout of its own. This limits one request, without the body of its response. */
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofMinutes(10);

    /** At level FINE, these log the headers of requests, which contain the access key and the session token. */
    private static final List<Logger> TALKATIVE = List.of(
            Logger.getLogger("software.amazon.awssdk"),
            Logger.getLogger("sun.net.www.protocol.http.HttpURLConnection"));

    private ClientSetup() {}

    static S3Client client(Provider provider, BucketAccess access) throws StoreException {
        TALKATIVE.forEach(logger -> logger.setLevel(Level.WARNING));
        var http = UrlConnectionHttpClient.builder()
                .connectionTimeout(CONNECT_TIMEOUT)
                .socketTimeout(READ_TIMEOUT);
        if (access.authority().isPresent()) {
            TrustManager[] trust = trust(access.authority().get());
            http.tlsTrustManagersProvider(() -> trust);
        }
        S3ClientBuilder builder = S3Client.builder()
                .httpClientBuilder(http)
                .credentialsProvider(StaticCredentialsProvider.create(credentials(access.keys())))
                .region(Region.of(access.region().orElse(provider == Provider.GS ? "auto" : S3_REGION)))
                .defaultsMode(DefaultsMode.STANDARD)
                .overrideConfiguration(
                        all -> all.defaultProfileFile(ProfileFile.aggregator().build())
                                .apiCallAttemptTimeout(ATTEMPT_TIMEOUT)
                                .retryStrategy(AwsRetryStrategy.standardRetryStrategy().toBuilder()
                                        .circuitBreakerEnabled(false)
                                        .build()))
                // Google rejects the library's own checksums and chunked encoding. Uploads send Content-MD5 instead.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false).expectContinueEnabled(false));
        access.endpoint()
                .or(() -> provider == Provider.GS ? Optional.of(GOOGLE) : Optional.empty())
                .ifPresent(endpoint -> builder.endpointOverride(endpoint).forcePathStyle(true));
        return builder.build();
    }

    private static AwsCredentials credentials(BucketAccess.Keys keys) {
        return keys.sessionToken()
                .<AwsCredentials>map(token -> AwsSessionCredentials.create(keys.access(), keys.secret(), token))
                .orElseGet(() -> AwsBasicCredentials.create(keys.access(), keys.secret()));
    }

    private static TrustManager[] trust(Path authority) throws StoreException {
        try (InputStream in = Files.newInputStream(authority)) {
            KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            for (Certificate certificate :
                    CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                trusted.setCertificateEntry("authority-" + trusted.size(), certificate);
            }
            if (trusted.size() == 0) {
                throw new CertificateException("empty");
            }
            var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(trusted);
            return factory.getTrustManagers();
        } catch (IOException | GeneralSecurityException e) {
            throw new StoreException(
                    StoreException.Kind.REFUSED,
                    "Cannot read a certificate from " + authority + ". Set lake.s3.ca to a PEM file.",
                    e);
        }
    }
}
