-- Looks up every value of a table in an index, and counts the values for which it finds too few rows.
-- Inserted: table, predicate, key, the operator for a lookup, and which values the index can find.
select count(*)
from (select %3$s as lookup_key, count(*) as lookup_rows from (select * from %1$s offset 0) t where %2$s and %5$s group by 1) expected
where lookup_rows > (select count(*)
                     from (select from %1$s where %2$s and %3$s %4$s expected.lookup_key limit expected.lookup_rows) found)
