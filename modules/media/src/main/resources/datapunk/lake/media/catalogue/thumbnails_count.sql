-- How many items of some types ($2) have no thumbnail.
select count(distinct f.item)
from media_file f
where f.shard_key = $1 and f.stream = (select id::int from stream where shard_key = $1 and feed = 'media' and kind = 'media')
  and f.packing <> 'packed' and f.type like any ($2::text[])
  and not exists (select from thumbnail t where t.shard_key = $1 and t.item = f.item)
