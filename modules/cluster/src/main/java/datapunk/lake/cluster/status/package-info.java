/** Observes a running cluster and explains its state. */
@NullMarked
package datapunk.lake.cluster.status;

import org.jspecify.annotations.NullMarked;
