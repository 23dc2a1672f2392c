-- The lock keeps an item that is being removed from getting a thumbnail afterwards. Returns whether each is new.
insert into thumbnail (shard_key, item, image, failure)
select $1, t.item, t.image, t.failure
from unnest($2::uuid[], $3::bytea[], $4::text[]) t(item, image, failure)
where exists (select from media_file f where f.shard_key = $1 and f.item = t.item for key share)
order by t.item
on conflict (shard_key, item) do update set image = excluded.image, failure = excluded.failure
where thumbnail.image is null
returning xmax = 0
