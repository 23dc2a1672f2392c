select case when s.url is null then 'DISCONNECTED' when s.removing then 'REMOVING' when s.attempted is null then 'SYNCING'
            when s.problem is null then 'SYNCED' else 'FAILED' end,
       s.url,
       (select coalesce(sum(keys), 0) from item_day
        where shard_key = $1 and stream = (select id::int from stream where shard_key = $1 and feed = 'immich' and kind = 'media')),
       s.synced, s.problem, coalesce(case when not s.removing then s.missing_permissions end, '{}'),
       coalesce(s.smart_search and not s.removing, false)
from (select) one
left join immich_server s on s.shard_key = $1
