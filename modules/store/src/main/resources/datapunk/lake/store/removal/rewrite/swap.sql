-- Gives each entry of a former file the path and size of its successor. The former entries stay as dropped ones, until the
-- media that only they have are saved. If the file was imported again as it first was, its successor also replaces what
-- was made of it earlier, because the user may have taken a deletion back since.
with successors as materialized (
    select key, value as entry from jsonb_each(?::jsonb)
), entries as materialized (
    select i.shard_key, i.id, e.n, e.g,
           case when original_key(e.g) <> all (i.dropped) and original_key(s.entry) <> original_key(e.g)
                then e.g || s.entry || jsonb_build_object('identity', original_identity(e.g)) end as successor
    from import i
    cross join jsonb_array_elements(i.given) with ordinality as e(g, n)
    left join successors own on own.key = original_key(e.g)
    left join successors first on right(first.key, 64) = e.g ->> 'identity'
    cross join lateral (select coalesce(first.entry, own.entry) as entry) s
    where i.shard_key = ? and i.given @> '[{"kept": true}]' and i.keep
      and i.status not in ('undone', 'queued', 'running', 'waiting')
), changed as (
    select shard_key, id,
           jsonb_agg(coalesce(successor, g) order by n) || jsonb_agg(g order by n) filter (where successor is not null) as given,
           array_agg(original_key(g)) filter (where successor is not null) as former,
           array_agg(original_key(successor)) filter (where successor is not null) as latest
    from entries
    group by shard_key, id
    having count(successor) > 0
), unscanned as (
    delete from media_scan m using changed c where m.shard_key = c.shard_key and m.import_id = c.id
)
update import i
set given = c.given, dropped = array(select unnest(i.dropped || c.former) except select unnest(c.latest) order by 1)
from changed c
where i.shard_key = c.shard_key and i.id = c.id
