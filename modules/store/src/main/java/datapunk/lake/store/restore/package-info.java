/** The removal log, by which revocations and deletions outlast a restore. */
@NullMarked
package datapunk.lake.store.restore;

import org.jspecify.annotations.NullMarked;
