/** Runs {@code pg_dump} and {@code pg_restore} on the lake's part of a database. Failures are faults. */
@NullMarked
package datapunk.lake.backup.dump;

import org.jspecify.annotations.NullMarked;
