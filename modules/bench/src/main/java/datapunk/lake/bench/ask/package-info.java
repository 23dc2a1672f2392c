/** Questions about the sample with known answers, and the rules that grade a reply. */
@NullMarked
package datapunk.lake.bench.ask;

import org.jspecify.annotations.NullMarked;
