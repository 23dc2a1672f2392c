/** The cluster file: what it can say, and which configurations are refused. */
@NullMarked
package datapunk.lake.cluster.spec;

import org.jspecify.annotations.NullMarked;
