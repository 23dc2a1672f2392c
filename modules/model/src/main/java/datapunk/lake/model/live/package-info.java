/** The nouns of live sources: what a device sends, and how it is to be read. */
@NullMarked
package datapunk.lake.model.live;

import org.jspecify.annotations.NullMarked;
