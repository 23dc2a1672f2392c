-- Renames a file of an import, with all that was in it, and wherever the import mentions it.
with asked as (
    select ?::int as shard, ?::uuid as id, ?::text as old, ?::text as new
), lines as (
    update import_file f
    set path = case when f.path = old or f.format in ('zip', 'tgz', 'tar', 'gzip', 'gz', 'tar.gz') then new
                    else new || '!/deleted-file-' || (f.ordinal + 1) end,
        message = null
    from asked a
    where f.shard_key = a.shard and f.import_id = a.id and (f.path = old or starts_with(f.path, old || '!/'))
)
update import i
set message = replace(i.message, old, new), options_path = case when i.options_path = old then new else i.options_path end
from asked a
where i.shard_key = a.shard and i.id = a.id and (strpos(i.message, old) > 0 or i.options_path = old)
