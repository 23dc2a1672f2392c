package datapunk.lake.objects.bucket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class BucketUrlTest {
    @Test
    void theKeyIsLiteral() {
        BucketUrl url = BucketUrl.parse("gs://my.bucket/a b/../c%20+?.zip");
        assertEquals(new BucketUrl(Provider.GS, "my.bucket", "a b/../c%20+?.zip"), url);
        assertEquals("c%20+?.zip", url.name());
        assertEquals("gs://my.bucket/a b/..", url.parent().toString());
        assertEquals(
                "s3://bucket/a", BucketUrl.parse("S3://bucket").resolve("a").toString());
        assertEquals("exports", BucketUrl.parse("s3://bucket/exports/").name());
        assertFalse(BucketUrl.isUrl("/home/a/s3://bucket"));
    }

    @Test
    void anInvalidUrlIsRefusedWithoutRepeatingCredentials() {
        for (String text : List.of(
                "s3://", "s3://Bucket/a", "https://a:hush@b/c", "s3://a:hush@bucket/c", "s3://a:hush/x@bucket")) {
            var refused = assertThrows(IllegalArgumentException.class, () -> BucketUrl.parse(text));
            String message = String.valueOf(refused.getMessage());
            assertTrue(message.contains("Use ") && !message.contains("hush"), message);
        }
    }
}
