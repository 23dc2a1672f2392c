-- The next items of some types ($2) without a thumbnail, newest first, before time $3 and item $4.
select f.t::text, f.item
from media_file f
where f.shard_key = $1 and f.stream = (select id::int from stream where shard_key = $1 and feed = 'media' and kind = 'media')
  and f.packing <> 'packed' and f.type like any ($2::text[])
  and not exists (select from thumbnail t where t.shard_key = $1 and t.item = f.item)
  and f.t <= $3::text::timestamptz and (f.t, f.item) < ($3::text::timestamptz, $4::uuid)
order by f.t desc, f.item desc
limit $5::int
