/** Real emails as files, and notmuch as the baseline of the {@code mail} benchmark. */
@NullMarked
package datapunk.lake.bench.mail;

import org.jspecify.annotations.NullMarked;
