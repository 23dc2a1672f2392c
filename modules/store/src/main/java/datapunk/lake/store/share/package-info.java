/** Keeps share links and privacy zones, and builds what a visitor may see. */
@NullMarked
package datapunk.lake.store.share;

import org.jspecify.annotations.NullMarked;
