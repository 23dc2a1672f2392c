/** Failure drills on a real cluster in network namespaces, and the check that it keeps what it acknowledged. */
@NullMarked
package datapunk.lake.bench.cluster;

import org.jspecify.annotations.NullMarked;
