/** Answers structured questions: validation, names, operations and suggestions. */
@NullMarked
package datapunk.lake.search.answer;

import org.jspecify.annotations.NullMarked;
