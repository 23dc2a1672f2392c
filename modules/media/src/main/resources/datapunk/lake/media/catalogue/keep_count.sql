-- How many files of ended imports are about to be copied. $2: only those of this import, unless it is null.
-- $3: the places that this process can read.
select count(*)
from import i cross join jsonb_each_text(i.in_place) e
where i.shard_key = $1 and i.status in ('done', 'failed', 'cancelled') and i.in_place <> '{}'
  and i.place = any ($3::text[]) and ($2::uuid is null or i.id = $2) and e.value in ('copying', 'earlier')
