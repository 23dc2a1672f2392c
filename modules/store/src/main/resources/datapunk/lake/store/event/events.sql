-- At most $3 events after the id $2, in a ring of $4. The id 0 stands before the first event of an account.
select case when $2::bigint = 0 and asked = start then 0 else event_id(l, start) end as after,
       event_id(l, up_to) as up_to, up_to < l.last as more, event_id(l, e.id) as event_id,
       e.*, d.name, d.own, o.country_code, o.country, o.region_code, o.region, o.zone, o.town, i.*,
       coalesce(g.name, e.geofence) as geofence_name
from event_log l
cross join lateral (select case when $2::bigint = 0 then l.began when $2 is null then l.last
                                else event_number(l, $2) end as asked) a
cross join lateral (select case when asked between l.dropped and l.last then asked else l.dropped end as start) s
cross join lateral (select least(l.last, start + $3::int) as up_to) u
left join event e on e.shard_key = l.shard_key and e.id > start and e.id <= up_to
    and e.slot = any (array(select unnest(array[n, n % $4::int]) from generate_series(start + 1, up_to) n))
left join live_device d on d.shard_key = e.shard_key and d.id = e.device
left join geofence g on g.shard_key = e.shard_key and g.id = e.geofence
left join locality o on o.id = e.locality
left join lateral (
    select m.status, coalesce(sum(f.stored), 0) as stored, coalesce(sum(f.duplicate), 0) as duplicate,
           coalesce(sum(f.superseded), 0) as superseded, coalesce(sum(f.rejected), 0) as rejected
    from import m
    left join import_file f on f.shard_key = m.shard_key and f.import_id = m.id
    where e.import_id is not null and m.shard_key = e.shard_key and m.id = e.import_id
    group by m.status
) i on true
where l.shard_key = $1
order by e.id
