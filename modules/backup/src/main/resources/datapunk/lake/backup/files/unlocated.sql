-- The paths of finished imports whose photos, emails and documents have not been located yet.
select i.id, g ->> 'path'
from import i cross join jsonb_array_elements(i.given) g
where i.status in ('done', 'failed', 'cancelled') and original_key(g) = '' and media_unscanned(i.shard_key, i.id)
