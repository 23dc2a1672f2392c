-- The number of photos and videos on each local day, among those that are stored in one span of about 50 days.
-- Photos whose day depends on the viewer's zone are left out.
create table photo_count (
    shard_key int   not null,
    -- The upper half of photo.stored.
    span      int   not null,
    -- Pairs of a day and its count, as 32-bit integers.
    counts    bytea not null,
    primary key (shard_key, span)
);

create function count_photos(shard int, spans int[]) returns void language sql as $$
    delete from photo_count where shard_key = $1 and span = any ($2);
    insert into photo_count
    select $1, s.span, string_agg(int4send(d.day) || int4send(d.n), '' order by d.day)
    from unnest($2) s(span)
    cross join lateral (
        select day, count(*)::int as n from photo
        where shard_key = $1 and stored between s.span::bigint << 32 and (s.span::bigint << 32) + 4294967295
          and type not like 'audio/%' and day is not null
        group by day) d
    group by s.span
$$;

select count_photos(shard_key, array_agg(distinct (stored >> 32)::int)) from photo group by shard_key;

drop index photo_local_day;
create index photo_without_day on photo (shard_key, stored) where day is null;

-- Where a document with this time is in the list. Those without a time are last.
create function document_position(t timestamptz) returns bigint language sql immutable as $$
    select coalesce((extract(epoch from $1 at time zone 'UTC') * 1000)::bigint, -100000000000000)
$$;

create index document_text_content on document_text (shard_key, content) where content is not null;
create index document_text_position on document_text (shard_key, document_position(coalesce(nullif(t, '-infinity'), created)), content)
    where message is null and content is not null;

select fence_tables();
