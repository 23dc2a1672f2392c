set local lake.fence = off;

-- Caches know a lake by its id, and browsers what they have seen by its generation.
update lake set id = gen_random_uuid(), timeline = coalesce(lake_timeline(), timeline);
delete from change;
update generation set gen = greatest(gen + 1, (extract(epoch from clock_timestamp()) * 1000)::bigint);
insert into change (shard_key, gen, everything, days, cells) select shard_key, gen, true, '{}', '{}' from generation;
update embedding_state set removals = greatest(removals + 1, extract(epoch from clock_timestamp()) * 1000);
-- Ids of events that were given since the backup are not given again, and nothing old is posted once more.
update webhook w set missed = missed + l.last - mark from event_log l where l.shard_key = w.shard_key;
update event_log l
set last = greatest(event_id(l, last) + 1, extract(epoch from clock_timestamp()) * 1000000), jump_numbers = '{}', jump_ids = '{}';
update event_log set dropped = last;
update webhook w set mark = l.last, claim = null, due = now(), failures = 0 from event_log l where l.shard_key = w.shard_key;
-- The alerts were about the lake as it was. Conditions that still hold fire again.
delete from alert;
delete from alert_mute;
-- The audit logs have lost their newer entries, and say why.
insert into audit_entry (shard_key, action, actor)
select shard_key, 'backup-restored', 'command-line' from account where deleted is null and fence is distinct from 'gone';

-- Members may have moved to another shard since. They stay read-only until the other shards have been asked.
update account set fence = 'unconfirmed', move_epoch = 0, move_shard = ''
where shard_key <> 1 and deleted is null and (fence is null or fence = 'leaving') and (select sharded from shard_state);
