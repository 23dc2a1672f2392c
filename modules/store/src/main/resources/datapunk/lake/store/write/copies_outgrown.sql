-- Releases the earlier copies of growing files in watched folders. A file has grown if it is larger, and the lake
-- already knew as many of its records as the earlier version had. Another file of the same name keeps its copy.
with versions as materialized (
    select i.shard_key, i.id, i.started, g ->> 'name' as name, g ->> 'from' as path, original_key(g) as key,
           (g ->> 'bytes')::bigint as bytes
    from import i cross join jsonb_path_query(i.given, '$[*] ? (exists(@.from))') g
    where i.shard_key = ? and i.given @> '[{"kept": true}]' and i.status <> 'undone' and original_key(g) <> all (i.dropped)
      and exists (select from watched_folder w where w.shard_key = i.shard_key and starts_with(g ->> 'from', w.path || '/'))
), added as (
    select path from versions where id = ? and key = any (?::text[])
), counted as materialized (
    select v.*, l.known, l.records
    from versions v
    cross join lateral (
        select sum(duplicate + superseded) as known, sum(stored + duplicate + superseded) as records
        from import_file f
        where f.shard_key = v.shard_key and f.import_id = v.id and split_part(f.path, '!/', 1) = v.name) l
    where v.path in (table added)
), outgrown as (
    select old.shard_key, old.id, array_agg(distinct old.key) as keys
    from counted old
    join counted new on new.path = old.path and new.started > old.started and new.bytes > old.bytes
    where old.records > 0 and new.known >= old.records
    group by old.shard_key, old.id
)
update import i set dropped = i.dropped || o.keys from outgrown o where i.shard_key = o.shard_key and i.id = o.id
