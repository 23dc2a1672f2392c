package datapunk.lake.app.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.objects.bucket.BucketAccess;
import datapunk.lake.objects.bucket.BucketAccess.Keys;
import datapunk.lake.objects.bucket.Provider;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ObjectsConfigTest {
    private static final String AWS = "AWS_ACCESS_KEY_ID=id AWS_SECRET_ACCESS_KEY=hush AWS_SESSION_TOKEN=token ";

    private static ObjectsConfig read(String variables) {
        Map<String, String> environment = new HashMap<>();
        for (String variable : variables.split(" ", -1)) {
            String[] parts = variable.split("=", 2);
            environment.put(parts[0], parts[1]);
        }
        return ObjectsConfig.of(Settings.of(environment), Path.of("/data"));
    }

    @Test
    void settingsHavePrecedenceOverTheStandardVariablesWhichNeverReachTheOtherProvider() {
        String variables = AWS + "AWS_REGION=eu-west-1 AWS_ENDPOINT_URL=http://127.0.0.1:1";
        Optional<URI> endpoint = Optional.of(URI.create("http://127.0.0.1:1"));
        assertEquals(
                Map.of(
                        Provider.S3,
                        new BucketAccess(
                                endpoint,
                                Optional.of("eu-west-1"),
                                new Keys("id", "hush", Optional.of("token")),
                                Optional.empty())),
                read(variables).buckets().access());
        assertEquals(
                Map.of(
                        Provider.S3,
                                new BucketAccess(
                                        endpoint,
                                        Optional.of("garage"),
                                        new Keys("a", "b", Optional.empty()),
                                        Optional.empty()),
                        Provider.GS,
                                new BucketAccess(
                                        Optional.empty(),
                                        Optional.empty(),
                                        new Keys("c", "d", Optional.empty()),
                                        Optional.empty())),
                read(variables
                                + " LAKE_S3_REGION=garage LAKE_S3_ACCESS_KEY=a LAKE_S3_SECRET_KEY=b GS_ACCESS_KEY_ID=c GS_SECRET_ACCESS_KEY=d")
                        .buckets()
                        .access());
    }

    @Test
    void anInvalidVariableOfAnotherProgramDoesNotStopALakeWithoutBuckets() {
        ObjectsConfig config = read(AWS + "AWS_ENDPOINT_URL=nonsense");
        assertEquals(Map.of(), config.buckets().access());
        assertTrue(config.buckets().problem(Provider.S3).startsWith("Invalid AWS_ENDPOINT_URL \"nonsense\""));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "LAKE_ORIGINALS_URL=s3://bucket|No credentials for s3:// URLs",
                "LAKE_BACKUP_FOLDER=gs://bucket|to an HMAC key",
                "LAKE_ORIGINALS_URL=https://example.org/bucket|Unsupported URL scheme",
                "LAKE_ORIGINALS_URL=s3://id:hush@bucket|cannot contain credentials",
                "LAKE_ORIGINALS_URL=bucket/prefix|absolute path",
                "LAKE_S3_SECRET_KEY=hush|Set both lake.s3.access.key and lake.s3.secret.key",
                "LAKE_S3_ENDPOINT=https://id:hush@example.org|Invalid lake.s3.endpoint.",
                "LAKE_GS_ENDPOINT=example.org|Invalid lake.gs.endpoint \"example.org\"",
                "LAKE_S3_REGION=a/b|Invalid lake.s3.region",
                "LAKE_S3_CA=none.pem|/data/none.pem"
            })
    void invalidSettingsAreRefusedWithoutRepeatingSecrets(String variable, String expected) {
        String message = String.valueOf(
                assertThrows(ConfigException.class, () -> read(variable)).getMessage());
        assertTrue(message.contains(expected), message);
        assertFalse(message.contains("hush"), message);
    }
}
