/** Turns a model's prose into plain text, and marks what no tool has returned. */
@NullMarked
package datapunk.lake.mcp.prose;

import org.jspecify.annotations.NullMarked;
