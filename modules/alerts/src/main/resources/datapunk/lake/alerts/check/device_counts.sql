-- For each device, its latest day that ended after millisecond $2 and has at least $3 records.
select d.id, d.name, j.rejected, j.total
from live_device d
cross join lateral (
    select rejected, total
    from (select day, last, rejected - deleted as rejected, stored + duplicate + superseded + rejected - deleted as total
          from journal where shard_key = d.shard_key and device = d.id order by day desc limit 3) recent
    where last > $2 and total >= $3
    order by day desc limit 1
) j
where d.shard_key = $1 and not d.removed
