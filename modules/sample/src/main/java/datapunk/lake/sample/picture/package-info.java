/** Draws the pictures of the sample: flat landscapes, as PNG files. */
@NullMarked
package datapunk.lake.sample.picture;

import org.jspecify.annotations.NullMarked;
