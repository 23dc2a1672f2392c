/** Object storage in a folder or a bucket. */
@NullMarked
package datapunk.lake.objects;

import org.jspecify.annotations.NullMarked;
