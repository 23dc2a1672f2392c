-- The files of ended imports that wait for a copy, the newest import first. $2: the places that this process can read.
-- $3: also those that were missing. contents: the IDs of what the import has read under the file's name, which are made
-- from its SHA-256. known: an original of the account with such a SHA-256.
with imports as materialized (
    select id, started, in_place, given, media_unscanned(shard_key, id) as unscanned
    from import
    where shard_key = $1 and status in ('done', 'failed', 'cancelled') and place = any ($2::text[])
      and (in_place @? '$.* ? (@ == "copying" || @ == "earlier" || @ == "no-space")'
           or $3 and in_place @? '$.* ? (@ == "missing")')
), names as materialized (
    select distinct i.id, g.path, g.name
    from imports i, jsonb_to_recordset(i.given) g(path text, name text)
    where i.in_place ? g.path
), lines as materialized (
    select f.import_id, f.path, array_agg(distinct f.content) as contents
    from import_file f
    where f.shard_key = $1 and f.import_id = any (array(select id from imports)) and f.format <> 'unknown'
      and (f.import_id, f.path) in (select id, name from names)
    group by f.import_id, f.path
), originals as materialized (
    select distinct key, left(encode(sha256(decode(right(key, 64), 'hex')), 'hex'), 32)::uuid as content
    from import i, jsonb_path_query(i.given, '$[*] ? (@.kept == true)') g, original_key(g) key
    where i.shard_key = $1 and i.given @> '[{"kept": true}]' and i.keep and i.status <> 'undone'
      and key <> all (i.dropped)
)
select distinct on (i.started, i.id, e.key)
       i.id, i.unscanned, e.key as path, e.value as state, coalesce(l.contents, '{}') as contents, o.key as known
from imports i
cross join jsonb_each_text(i.in_place) e
left join names n on n.id = i.id and n.path = e.key
left join lines l on l.import_id = i.id and l.path = n.name
left join originals o on o.content = l.contents[1] and cardinality(l.contents) = 1
where e.value in ('copying', 'earlier', 'no-space') or $3 and e.value = 'missing'
order by i.started desc, i.id, e.key, l.contents
