/** Runs the hosts of a cluster on this machine, for the demo, drills and tests. */
@NullMarked
package datapunk.lake.cluster.local;

import org.jspecify.annotations.NullMarked;
