-- counts: how complete each folder was at the end of the last sync.
-- expected_end: when a sync that is spread over several days will probably be complete.
alter table connection add column counts jsonb not null default '[]', add column expected_end timestamptz;

-- Earlier syncs did not prove that they were complete, so each connection that is not waiting for its user does so now.
update connection set due = least(due, now())
where mode = 'ACTIVE' and due is not null and shard_key in (select shard_key from account where fence is null);
