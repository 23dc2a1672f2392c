-- Clears the quarantined messages of the devices and gateways that have sent any of some kinds.
-- If asked, it also clears those of devices from which nothing was ever accepted.
with asked(shard, kinds, includes_unknown) as (
    values (?::int, ?::text[], ?::boolean)
), sent as (
    select unnest(array[d.id, d.gateway]) as device, selected_kind(s.kind, s.feed) as kind
    from asked a
    join live_device d on d.shard_key = a.shard
    join stream s on s.shard_key = a.shard and s.feed = 'live.' || d.id
)
update rejected_message m
set message = null, rejects = (select jsonb_agg(r || '{"fragment": ""}') from jsonb_array_elements(rejects) r)
from asked a
join journal j on j.shard_key = a.shard
where m.shard_key = a.shard and m.journal = j.id and m.message is not null
  and coalesce((select bool_or(kind = any (kinds)) from sent cross join asked where device = j.device), a.includes_unknown)
