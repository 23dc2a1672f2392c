/** The parts of {@code ./lake bench search}: ranking quality, recall, and speed at a million texts. */
@NullMarked
package datapunk.lake.bench.search;

import org.jspecify.annotations.NullMarked;
