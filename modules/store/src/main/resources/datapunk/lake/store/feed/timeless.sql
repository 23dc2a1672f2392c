-- The shown items whose time is not part of their key. $2: stream; $3: ID of the previous item.
select distinct on (i.id) 1 as n, -2147483648 as day, i.*
from current_item i
where i.shard_key = $1 and i.stream = $2 and i.t = '-infinity' and i.id > $3::uuid
order by i.id, i.t_start desc nulls last,
         case when count(*) over (partition by i.id) > 1 then card_revision(i.attributes ->> 'REV') end desc nulls last,
         i.stated desc, i.payload desc
limit 2000
