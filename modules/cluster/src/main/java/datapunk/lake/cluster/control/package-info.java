/** Management operations on a running cluster. */
@NullMarked
package datapunk.lake.cluster.control;

import org.jspecify.annotations.NullMarked;
