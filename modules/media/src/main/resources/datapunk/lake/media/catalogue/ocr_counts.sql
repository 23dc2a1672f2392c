-- The pages that were recognised in some languages ($2), and those that are left.
select coalesce(sum(recognised) filter (where languages = $2), 0),
       coalesce(sum(cardinality(scanned) - case when languages = $2 then recognised else 0 end), 0)
from document_text d
where d.shard_key = $1 and d.scanned <> '{}' and d.state <> 'PENDING' and d.languages <> 'unavailable'
  and exists (select from item_shown($1, d.stream, d.t, d.item))
  and exists (select from media_file f where f.shard_key = $1 and f.item = d.item and f.packing <> 'packed' offset 0)
