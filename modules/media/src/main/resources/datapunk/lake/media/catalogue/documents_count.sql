-- Counts the pending and outdated documents that are not hidden. Looking up each item would be slow, so only one must be shown.
with due as not materialized (
    select stream, t, item from document_text where state = 'PENDING' and shard_key = $1
    union all
    select stream, t, item from document_text where document_outdated(extraction, type, state) and shard_key = $1
)
select count(*) from due d
where (select true from hidden_item h where h.id = d.item and h.t = d.t and h.shard_key = $1 limit 1) is null
  and exists (select from due o cross join lateral item_shown($1, o.stream, o.t, o.item) i)
