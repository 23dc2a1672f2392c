/** Computes text embeddings with ONNX Runtime. */
@NullMarked
package datapunk.lake.embedding;

import org.jspecify.annotations.NullMarked;
