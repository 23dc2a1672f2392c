-- The parameter is the number of earlier entries to keep.
with asked as (select set_config('synchronous_commit', 'local', true)),
     trimmed as (
         delete from audit_entry where shard_key = 1 and (at, id) in (
             select at, id from audit_entry where shard_key = 1 and action = 'backup-created'
             order by at desc, id desc offset ?))
insert into audit_entry (shard_key, action, actor) select 1, 'backup-created', 'command-line' from asked
