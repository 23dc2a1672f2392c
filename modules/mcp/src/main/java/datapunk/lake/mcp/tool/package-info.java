/** The tools, which read the lake over the bus and know nothing of the protocol. */
@NullMarked
package datapunk.lake.mcp.tool;

import org.jspecify.annotations.NullMarked;
