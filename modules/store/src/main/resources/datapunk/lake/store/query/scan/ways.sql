-- Always in the same order, so that neighbouring tiles add up the same numbers in the same order.
select traces, cell
from way
where shard_key = $1 and traffic = $2::int and detail = $3::int and cell = any ($4::int[])
order by cell, month
