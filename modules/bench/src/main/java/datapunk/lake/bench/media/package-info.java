/** The photos and the baseline of the media benchmark. */
@NullMarked
package datapunk.lake.bench.media;

import org.jspecify.annotations.NullMarked;
