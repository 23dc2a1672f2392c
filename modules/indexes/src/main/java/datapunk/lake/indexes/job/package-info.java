/** Runs checks, advice and changes as jobs, one at a time across all processes. */
@NullMarked
package datapunk.lake.indexes.job;

import org.jspecify.annotations.NullMarked;
