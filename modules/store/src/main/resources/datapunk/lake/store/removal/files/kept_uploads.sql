-- The imports that keep uploads, with their lines that may contain excluded or unnoticed data, those with deleted data,
-- and whether every upload may. After any deletion, that holds for whatever has not been read: unfinished imports and the originals of an export.
with account as (
    select shard, exists (select from correction where shard_key = shard and value ->> 'kind' = 'delete')
                  or exists (select from removed_item where shard_key = shard and deleted)
                  or exists (select from reading where shard_key = shard and left_out > 0) as has_deleted
    from (values (?::int)) a(shard)
)
select i.id,
       array(select f.ordinal
             from import_file f
             left join reading r on r.shard_key = f.shard_key and r.id = f.reading_id
             where f.shard_key = i.shard_key and f.import_id = i.id
               and (f.left_out > 0 or r.left_out > 0 or r.lacks_attachments
                    or a.has_deleted and (f.format = 'lake-originals' or f.status = 'cancelled'))),
       array(select f.ordinal
             from import_file f
             left join reading r on r.shard_key = f.shard_key and r.id = f.reading_id
             where f.shard_key = i.shard_key and f.import_id = i.id
               and (f.deleted > 0 or r.deleted > 0 or r.deleted_periods <> '{}')),
       a.has_deleted and i.status in ('queued', 'running', 'waiting', 'cancelled', 'failed')
from account a
join import i on i.shard_key = a.shard
where i.keep and i.status not in ('undone', 'replaced') and i.given @> '[{"kept": true}]'
order by i.started
