-- The tables grow faster than their statistics, which would make the planner avoid the indexes.
set local enable_seqscan = off;
set local jit = off
