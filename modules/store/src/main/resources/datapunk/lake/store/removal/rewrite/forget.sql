-- Forgets the files that no import keeps, and returns what was staged for them.
with gone as (
    delete from upload_rewrite w
    using (values (?::int)) a(shard)
    where w.shard_key = a.shard and w.key in (
        select key from upload_rewrite where shard_key = a.shard except select key from kept_originals(a.shard))
    returning staged
)
select unnest(staged) from gone
