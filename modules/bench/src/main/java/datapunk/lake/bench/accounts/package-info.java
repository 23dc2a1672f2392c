/** The parts of the benchmark that compares an account among many with the same account alone. */
@NullMarked
package datapunk.lake.bench.accounts;

import org.jspecify.annotations.NullMarked;
