/** The Model Context Protocol server. */
@NullMarked
package datapunk.lake.mcp;

import org.jspecify.annotations.NullMarked;
