-- The days that lie so many days with fixes before one day and after another; null if there are no such days.
select (select min(day) from (select day from device_day where shard_key = a.shard_key and own and day < a.first
                              order by day desc limit a.days) d),
       (select max(day) from (select day from device_day where shard_key = a.shard_key and own and day > a.last
                              order by day limit a.days) d)
from (select ?::int as shard_key, ?::int as first, ?::int as last, ?::int as days) a
