/** The routes that read-only API keys may use: search and the MCP endpoint. */
@NullMarked
package datapunk.lake.web.search;

import org.jspecify.annotations.NullMarked;
