/** Lets a language model answer a question with the MCP tools. */
@NullMarked
package datapunk.lake.mcp.ask;

import org.jspecify.annotations.NullMarked;
