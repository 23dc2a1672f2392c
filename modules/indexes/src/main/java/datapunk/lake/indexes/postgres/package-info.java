/** Verifies, builds and drops PostgreSQL's indexes while their tables are in use. */
@NullMarked
package datapunk.lake.indexes.postgres;

import org.jspecify.annotations.NullMarked;
