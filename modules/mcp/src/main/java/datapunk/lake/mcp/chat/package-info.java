/** A client for OpenAI's Chat Completions protocol, which Ollama, llama.cpp, LM Studio and providers also speak. */
@NullMarked
package datapunk.lake.mcp.chat;

import org.jspecify.annotations.NullMarked;
