/** The route for the status of a cluster. */
@NullMarked
package datapunk.lake.web.cluster;

import org.jspecify.annotations.NullMarked;
