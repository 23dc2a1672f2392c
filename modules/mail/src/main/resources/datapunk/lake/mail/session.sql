-- Every statement of this module is written as index lookups. The tables grow faster than their statistics, which
-- would make the planner choose otherwise.
set enable_seqscan = off;
set enable_bitmapscan = off;
set enable_hashjoin = off;
set enable_mergejoin = off;
set jit = off
