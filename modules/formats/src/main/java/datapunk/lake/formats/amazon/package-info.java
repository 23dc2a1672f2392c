/** Reads the order history in Amazon's export. */
@NullMarked
package datapunk.lake.formats.amazon;

import org.jspecify.annotations.NullMarked;
