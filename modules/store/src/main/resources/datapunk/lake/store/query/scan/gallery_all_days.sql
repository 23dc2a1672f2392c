-- Like gallery_days without a filter. Only photos without a day of their own are read from the table.
select day, sum(n)::bigint
from (select day, count(*) as n from photo
      where shard_key::bigint = $1::int and type not like 'audio/%%' and day is not null
      group by day
      union all
      select local_day, count(*) from shown where shard_key::bigint = $1::int and day is null group by 1) d
group by 1
order by 1 desc
