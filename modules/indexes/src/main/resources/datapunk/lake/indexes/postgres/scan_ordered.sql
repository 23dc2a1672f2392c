-- Reads a whole B-tree, and counts the rows that it lacks, has twice or returns out of order.
-- Inserted: table, predicate, keys with aliases, the aliases, their previous values, and the comparison that is wrong.
select abs((select count(*) from (select * from %1$s offset 0) t where %2$s) - count(*)) + count(*) filter (where is_misplaced)
from (select row(%4$s) %6$s row(%5$s) as is_misplaced
      from (select %3$s from %1$s where %2$s order by %4$s offset 0) entries) compared
