/** The audit log: who signed in, and who changed access, exported, deleted or administered. */
@NullMarked
package datapunk.lake.bus.store.audit;

import org.jspecify.annotations.NullMarked;
