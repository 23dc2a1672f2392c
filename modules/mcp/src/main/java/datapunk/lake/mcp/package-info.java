/** The Model Context Protocol server, whose tools also serve questions to a language model. */
@NullMarked
package datapunk.lake.mcp;

import org.jspecify.annotations.NullMarked;
