-- Adapts a copied account to this lake. Its originals are now at this lake's place. Paths belong to the source, so
-- their place becomes one that no process reads.
with asked (shard_key, epoch, place) as (
    values (?::int, ?::bigint, ?::text)
), imports as (
    update import i set in_place = '{}', place = case when given @> '[{"kept": true}]' then a.place else 'moved' end
    from asked a where i.shard_key = a.shard_key and given <> '[]'
), media as (
    update media_source s set place = case when key = '' then 'moved' else a.place end
    from asked a where s.shard_key = a.shard_key
), recorded as (
    insert into audit_entry (shard_key, action, actor) select shard_key, 'account-moved', 'administrator' from asked
), old_locks as (
    delete from original_lock l using asked a where l.shard_key = a.shard_key and l.place <> a.place returning l.*
), new_locks as (
    insert into original_lock (shard_key, place, key, deleting, until)
    select shard_key, a.place, key, deleting, until from old_locks join asked a using (shard_key)
    on conflict do nothing
)
update account set fence = 'arriving', epoch = a.epoch, move_epoch = 0, move_shard = ''
from asked a where account.shard_key = a.shard_key
