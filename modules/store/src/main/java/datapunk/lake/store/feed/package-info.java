/** Answers the change feed. */
@NullMarked
package datapunk.lake.store.feed;

import org.jspecify.annotations.NullMarked;
