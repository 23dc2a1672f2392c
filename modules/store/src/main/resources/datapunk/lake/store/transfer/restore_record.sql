-- The parameters are the member, and whether it keeps its own audit log. A log from the backup already has the entry.
with asked (member, keeps_log) as (
    values (?::int, ?::boolean)
)
insert into audit_entry (shard_key, action, actor, member)
select 1, 'backup-restored', 'command-line', member from asked
union all
select member, 'backup-restored', 'command-line', null from asked where keeps_log
