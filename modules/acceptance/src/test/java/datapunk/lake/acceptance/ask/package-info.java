/**
 * Questions to a language model, with a scripted server and with llama.cpp.
 *
 * <p>Tests {@code docs/using/ask.md}.
 */
@NullMarked
package datapunk.lake.acceptance.ask;

import org.jspecify.annotations.NullMarked;
