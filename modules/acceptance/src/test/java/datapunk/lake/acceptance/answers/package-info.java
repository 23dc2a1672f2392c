/**
 * Questions that search answers directly, and the MCP server for AI assistants.
 *
 * <p>Tests {@code docs/using/answers.md} and {@code docs/using/mcp.md}.
 */
@NullMarked
package datapunk.lake.acceptance.answers;

import org.jspecify.annotations.NullMarked;
