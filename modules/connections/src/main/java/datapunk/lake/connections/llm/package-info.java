/** Stores the lake's language model and each account's consent. The module {@code mcp} talks to the model. */
@NullMarked
package datapunk.lake.connections.llm;

import org.jspecify.annotations.NullMarked;
