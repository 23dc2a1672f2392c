-- The corrections of homes and trips, in the order in which they apply.
select value::text
from correction
where shard_key = $1
  and value ->> 'kind' in ('set-home', 'dismiss-home', 'name-trip', 'add-trip', 'merge-trips', 'dismiss-trip')
order by number
