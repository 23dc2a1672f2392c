-- The imports of an owner, newest first, or only import $2; each file with its rejects by reason. The lists that belong to
-- an import are only in its first row: they may be as long as it has files. $3 is a connection and $4 the start of an ID.
-- Of each connection, $5 imports are skipped and $6 are listed. $7: whether to find the files whose records are all hidden.
select i.id, case when i.paused and i.status in ('queued', 'running', 'waiting') then 'paused' else i.status end, i.sample, i.started, i.finished, i.message,
       f.ordinal, f.path, f.format, f.status, f.stored, f.duplicate, f.superseded, f.rejected,
       f.partial, f.message, f.bytes, f.elements, f.observations,
       case when f.deleted + f.left_out > 0
            then coalesce(q.reasons, '{}')
                 || jsonb_strip_nulls(jsonb_build_object(
                     'deleted-by-you', nullif(f.deleted, 0), 'left-out-by-you', nullif(f.left_out, 0)))
            else q.reasons end,
       i.replaces,
       case when f.is_first is not false then (
           select coalesce(jsonb_object_agg(original_key(g), g -> 'bytes'), '{}')
           from jsonb_path_query(i.given, '$[*] ? (@.kept == true && exists(@.bytes))') g) end,
       f.read_again, case when f.read_again is null then r.declined end,
       case when f.is_first is false then null
            when i.status in ('queued', 'running', 'waiting')
            then jsonb_path_query_array(i.given, '$[*].name ? (@ like_regex "takeout-[0-9]{8}T" flag "i")')
            else '[]' end,
       i.without, r.masked, coalesce(r.options, '{}'), i.connection,
       case when f.is_first is false then null
            when i.status in ('undone', 'replaced') then '{}'
            else i.in_place || (
                select coalesce(jsonb_object_agg(g ->> 'from', 'kept'), '{}')
                from jsonb_path_query(i.given, '$[*] ? (exists(@.from))') g
                where original_key(g) <> all (i.dropped)) end,
       case when f.is_first is not false then i.gained end, i.gained_first, i.gained_last,
       i.automatic,
       case when $7::boolean and exists (select from hidden_item where shard_key = $1) then reading_is_hidden($1, f.reading_id) end as is_hidden
from (
    select *, row_number() over (partition by connection order by started desc, id) - $5::int as position
    from import
    where shard_key = $1 and ($3::uuid is null or connection = $3)
      -- Unlike an or, a range lets a generic plan use the key.
      and id between coalesce($2::uuid, repeat('0', 32)::uuid) and coalesce($2, repeat('f', 32)::uuid)
      and ($4::text = '' or starts_with(id::text, $4)) and (connection is null or $6::int > 0)
) i
left join lateral (
    select *, row_number() over (order by ordinal) = 1 as is_first
    from import_file
    where shard_key = $1 and import_id = i.id
) f on true
-- The limit keeps this a lookup by key. With outdated statistics, a join compares every file with every reading.
left join lateral (
    select declined, masked, options from reading where shard_key = f.shard_key and id = f.reading_id limit 1
) r on true
left join lateral (
    select jsonb_object_agg(r.reason, r.n) as reasons
    from (select reason, count(*) as n
          from quarantine
          where shard_key = f.shard_key and reading_id = f.reading_id and f.rejected > 0 and f.read_again is null
          group by reason) r
) q on true
where i.connection is null or i.position between 1 and $6
order by i.started desc, i.id, f.ordinal
