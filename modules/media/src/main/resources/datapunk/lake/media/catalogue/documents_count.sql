-- Counts the pending documents that are not hidden. Looking up each item would be slow, so only one must be shown.
select count(*) from document_text d
where d.state = 'PENDING' and d.shard_key = $1
  and (select true from hidden_item h where h.id = d.item and h.t = d.t and h.shard_key = $1 limit 1) is null
  and exists (select from document_text o cross join lateral item_shown($1, o.stream, o.t, o.item) i
              where o.state = 'PENDING' and o.shard_key = $1)
