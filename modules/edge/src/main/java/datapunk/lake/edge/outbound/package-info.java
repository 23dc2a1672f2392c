/** Outgoing HTTP requests to receivers that the user has configured. */
@NullMarked
package datapunk.lake.edge.outbound;

import org.jspecify.annotations.NullMarked;
