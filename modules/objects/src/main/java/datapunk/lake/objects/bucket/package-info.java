/** Buckets of Amazon S3, Google Cloud Storage and compatible servers. */
@NullMarked
package datapunk.lake.objects.bucket;

import org.jspecify.annotations.NullMarked;
