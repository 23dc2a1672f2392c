-- The sources that arrive by themselves. Of several connections, the one that has not synced for longest counts. A device
-- is retired if it was removed, or if neither it nor its gateway can send any more.
select case kind when 'IMAP' then 'mail' when 'CARDDAV' then 'contacts' else 'appointments' end as source, '' as name,
       (min(coalesce(synced, created)) at time zone 'UTC')::date as synced, false as retired
from connection
where shard_key = $1 and mode = 'ACTIVE'
group by 1
union all
select 'immich', '', (synced at time zone 'UTC')::date, false
from immich_server
where shard_key = $1 and not removing
union all
select 'live.' || d.id, d.name, null, d.removed or sender.tag is null and sender.key_hash is null
from live_device d
left join live_device sender on sender.shard_key = d.shard_key and sender.id = coalesce(d.gateway, d.id)
where d.shard_key = $1
