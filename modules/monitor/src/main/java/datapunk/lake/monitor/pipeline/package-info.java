/** The state and history of the ingestion stages. */
@NullMarked
package datapunk.lake.monitor.pipeline;

import org.jspecify.annotations.NullMarked;
