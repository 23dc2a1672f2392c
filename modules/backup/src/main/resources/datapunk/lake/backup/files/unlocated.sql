-- The finished imports with files in place, outside some folders, that have not been located yet.
with unscanned as materialized (
    select given from import where status in ('done', 'failed', 'cancelled') and media_unscanned(shard_key, id)
)
select from unscanned i
where exists (
    select from jsonb_to_recordset(i.given) g (path text, kept boolean)
    where not kept and not exists (select from unnest(?::text[]) x (folder) where starts_with(path || '/', folder || '/')))
