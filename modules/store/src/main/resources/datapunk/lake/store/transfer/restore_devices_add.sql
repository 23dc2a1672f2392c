-- Whose device it is stays as in the backup, because the timeline there was derived from that.
insert into live_device select * from jsonb_populate_recordset(null::live_device, ?::jsonb)
on conflict (shard_key, id) do update
set (gateway, tag, name, forwards, friends, settings, key_hash, key_expires, removed, entry_shard, mqtt) =
    (excluded.gateway, excluded.tag, excluded.name, excluded.forwards, excluded.friends, excluded.settings,
     excluded.key_hash, excluded.key_expires, excluded.removed, excluded.entry_shard, excluded.mqtt)
