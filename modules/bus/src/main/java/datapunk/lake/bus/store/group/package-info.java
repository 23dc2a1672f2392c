/** Commits many small files of an import in one transaction. */
@NullMarked
package datapunk.lake.bus.store.group;

import org.jspecify.annotations.NullMarked;
