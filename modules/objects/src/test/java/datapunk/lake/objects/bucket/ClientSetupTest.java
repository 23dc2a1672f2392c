package datapunk.lake.objects.bucket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.objects.StoreException;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Inspects the configuration of clients. Nothing here makes a request. */
class ClientSetupTest {
    private static BucketAccess access(Optional<String> region) {
        return new BucketAccess(
                Optional.empty(), region, new BucketAccess.Keys("id", "hush", Optional.empty()), Optional.empty());
    }

    @Test
    void theDefaultsAreTheProvidersServersAndNothingIsLookedUp() throws StoreException {
        try (S3Client google = ClientSetup.client(Provider.GS, access(Optional.empty()));
                S3Client amazon = ClientSetup.client(Provider.S3, access(Optional.of("eu-central-1")))) {
            Map.of(
                            google,
                            "https://storage.googleapis.com/bucket/a",
                            amazon,
                            "https://bucket.s3.eu-central-1.amazonaws.com/a")
                    .forEach((client, url) -> {
                        assertEquals(
                                url,
                                client.utilities()
                                        .getUrl(get -> get.bucket("bucket").key("a"))
                                        .toString());
                        var configuration = client.serviceClientConfiguration();
                        assertInstanceOf(StaticCredentialsProvider.class, configuration.credentialsProvider());
                        assertEquals(
                                Map.of(),
                                configuration
                                        .overrideConfiguration()
                                        .defaultProfileFile()
                                        .orElseThrow()
                                        .profiles());
                    });
            assertEquals("auto", google.serviceClientConfiguration().region().id());
        }
        assertFalse(access(Optional.empty()).toString().contains("hush"));
    }

    @Test
    void withoutCredentialsNoClientIsMade() {
        var refused = assertThrows(StoreException.class, () -> Buckets.NONE.client(Provider.GS));
        assertTrue(refused.getMessage().contains("Set lake.gs.access.key and lake.gs.secret.key"));
    }

    @Test
    void aRedirectNamesTheRegionOfTheBucket() {
        var response = SdkHttpResponse.builder()
                .statusCode(301)
                .putHeader("x-amz-bucket-region", "eu-west-1")
                .build();
        var redirect = S3Exception.builder()
                .statusCode(301)
                .awsErrorDetails(
                        AwsErrorDetails.builder().sdkHttpResponse(response).build())
                .build();
        assertEquals(
                "The bucket s3://bucket is in the region eu-west-1. Set lake.s3.region.",
                new BucketErrors(Provider.S3, access(Optional.empty()))
                        .explain(BucketUrl.parse("s3://bucket/a"), redirect)
                        .getMessage());
    }
}
