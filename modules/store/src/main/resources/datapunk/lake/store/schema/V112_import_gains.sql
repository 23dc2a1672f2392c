-- counted_before: the stored_counts when it began to write, until it ends. gained: by how much they have grown since.
-- gained_first, gained_last: see Ledger.Gain.
alter table import
    add column counted_before jsonb,
    add column gained         jsonb,
    add column gained_first   timestamptz,
    add column gained_last    timestamptz;

-- The number of items and measurements of each kind. Further rows say how many of them are albums or come from a source
-- of places, and how many photos and audio files the media make up. See RecordCounts.
create function stored_counts(shard int) returns table (code text, n bigint) language sql stable as $$
    select c.code, sum(d.keys)::bigint
    from stream s
    join (select stream, sum(keys) as keys from item_day where shard_key = $1 and keys > 0 group by stream
          union all
          select stream, sum(keys) from series where shard_key = $1 group by stream) d on d.stream = s.id
    cross join lateral (values (s.kind), (case nullif(selected_kind(s.kind, s.feed), s.kind)
                                              when 'media' then 'albums' when 'place' then '#places:' || s.kind end)) c(code)
    where s.shard_key = $1 and c.code is not null
    group by 1
    union all
    select case when type like 'audio/%' then '#audio' else '#photos' end, count(*) from photo where shard_key = $1 group by 1
$$;

-- The same with the points, of which every version counts.
create function count_for_import(shard int) returns jsonb language sql stable as $$
    select jsonb_object_agg(code, n)
    from (select * from stored_counts($1) union all select 'fix', coalesce(sum(n), 0) from block where shard_key = $1) c
$$;
