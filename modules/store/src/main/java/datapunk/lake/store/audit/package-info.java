/** Writes and reads the audit log. */
@NullMarked
package datapunk.lake.store.audit;

import org.jspecify.annotations.NullMarked;
