/** Recommendations from PostgreSQL's statistics and query plans. They hold figures and names of the schema, but no user data. */
@NullMarked
package datapunk.lake.indexes.advice;

import org.jspecify.annotations.NullMarked;
