-- Formatted with a column, its table and its sequence.
select setval(?::regclass, max(%1$s)) from %2$s where shard_key = ?
having max(%1$s) >= (select last_value from %3$s)
