/** Builds a lake with a heavy life, calls every read operation on it, and reports failures and memory. */
@NullMarked
package datapunk.lake.bench.heavy;

import org.jspecify.annotations.NullMarked;
