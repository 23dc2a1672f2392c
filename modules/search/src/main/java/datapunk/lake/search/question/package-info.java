/** Parses English and German questions. It reads no data, except through {@link NameLookup}. */
@NullMarked
package datapunk.lake.search.question;

import org.jspecify.annotations.NullMarked;
