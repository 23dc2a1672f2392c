-- replaced_by: the ID of the item that is shown in place of this version, which is often its own. item_day.keys does not
-- count such versions.
alter table item add column replaced_by uuid;
alter table hidden_item add column replaced_by uuid;
create index item_replaced on item (shard_key, stream, t) where replaced_by is not null;
create or replace view stored_item as select * from item union all select * from hidden_item;
create view current_item as select * from item where replaced_by is null;

-- exported: when the file was written, if it says so. version: see item_version.
alter table reading add column exported timestamptz;
alter table removed_item add column version jsonb;

-- The streams of what people edit. changes_id: an edit can change the ID. changes_day: and the day.
-- A stream of points has a 64-bit ID, and a condition on id may be evaluated before those of the view.
create view editable_stream as
select shard_key, case when kind <> 'fix' then id::int end as id, kind, feed,
       feed in ('ics', 'x', 'whatsapp', 'meta') as changes_id, feed in ('ics', 'x') as changes_day
from stream
where kind in ('event', 'task', 'note', 'post') and feed <> 'x.likes'
   or kind = 'chat' and feed in ('whatsapp', 'meta', 'telegram')
   or (kind, feed) in (('media', 'google.photos'), ('memory', 'polarsteps'), ('message', 'google.youtube.comments'),
                       ('workout', 'strava'));

create function whole_number(value text) returns float8 language sql immutable as $$
    select case when $1 ~ '^[0-9]+$' and length($1) < 20 then $1::float8 end
$$;

-- What the versions of a record have in common if their IDs can differ; otherwise null.
create function item_family(feed text, start timestamptz, parent uuid, attributes jsonb) returns uuid
language sql stable as $$
    select md5(case
        when $1 = 'ics' then nullif($4 ->> 'UID', '') || e'\n' || coalesce($4 ->> 'RECURRENCE-ID', '')
        when $1 = 'x' then substring(coalesce($4 #>> '{edit_info,edit,initialTweetId}',
                                              $4 #>> '{edit_info,initial,editTweetIds,0}') from '^[0-9]+$')
        when ($1 = 'whatsapp' or $1 = 'meta' and mail_millis($2) % 1000 <> 0) and not $4 ?| array['system', 'status']
            then concat_ws(' ', $3, mail_millis($2), chat_position($4), $4 ->> 'sender')
    end)::uuid
$$;

-- What a version says about its age. It holds no text, so that the mark of a deleted item can keep it.
create function item_version(feed text, start timestamptz, parent uuid, attributes jsonb) returns jsonb
language sql stable as $$
    select jsonb_strip_nulls(jsonb_build_object(
        'family', item_family($1, $2, $3, $4),
        'start', mail_millis($2),
        'origin', case when $1 = 'ics' then left(md5(concat($4 ->> 'CREATED', $4 ->> 'calendar')), 4) end,
        'sequence', coalesce(case $1 when 'ics' then whole_number($4 ->> 'SEQUENCE')
                                     when 'x' then mail_millis($2)
                                     when 'telegram' then whole_number($4 ->> 'edited_unixtime') end,
                             ($4 -> 'edited' is not null)::int),
        'modified', case $1 when 'ics' then card_revision($4 ->> 'LAST-MODIFIED')
                            when 'google.tasks' then card_revision($4 ->> 'updated')
                            when 'google.keep' then whole_number($4 ->> 'userEditedTimestampUsec')
                            when 'google.photos' then whole_number($4 #>> '{photoLastModifiedTime,timestamp}') end))
$$;

-- Whether two items of one family are versions of each other. Some programs give different appointments the same UID.
create function is_same_record(feed text, a jsonb, b jsonb) returns boolean language sql immutable as $$
    select case $1
        when 'ics' then $2 -> 'sequence' <> $3 -> 'sequence' or $2 -> 'start' is not distinct from $3 -> 'start'
                        or $2 -> 'modified' <> $3 -> 'modified' and $2 -> 'origin' = $3 -> 'origin'
        when 'x' then abs(whole_number($2 ->> 'start') - whole_number($3 ->> 'start')) < 86400000
        when 'whatsapp' then '1' in ($2 ->> 'sequence', $3 ->> 'sequence')
        else true
    end is true
$$;

-- How recent each reading of a stream is, in seconds since 1970. exported: the time in the file, or the date in the name
-- of its export, or else the last day that its import has in the stream. last_day: its own, if the name has no date.
create function reading_ages(shard int, stream int)
returns table (reading uuid, is_lake_export boolean, exported float8, imported float8, last_day int)
language sql stable set enable_nestloop = off set jit = off as $$
    select id, format = 'lake-export',
           coalesce(case when exported < extract(epoch from min(started)) + 86400 then exported end,
                    max(named), max(import_day) * 86400::float8),
           extract(epoch from min(started))::float8, case when max(named) is null then max(day) end
    from (select g.id, g.format, extract(epoch from g.exported)::float8 as exported, i.started, u.day,
                 max(u.day) over (partition by i.id) as import_day,
                 card_revision(substring(f.path from '(?i)(?:takeout|facebook|instagram|meta|chatexport|dataexport)[-_]'
                                                     '(?:[^/]*-)?(20\d\d-[01]\d-[0-3]\d|20\d{6}T\d{6})')) as named
          from (select reading_id, max(day) filter (where day between -800000 and extract(epoch from now()) / 86400) as day
                from support where shard_key = $1 and stream = $2 group by reading_id) u
          join reading g on g.shard_key = $1 and g.id = u.reading_id
          left join (import_file f join import i on i.shard_key = $1 and i.id = f.import_id and i.status <> 'undone')
                 on f.shard_key = $1 and f.content = g.content) lines
    group by id, format, exported
$$;

-- The versions on some days that may replace another one or be replaced, each with its place in the order of its day.
-- record: equal for versions with one ID. content: equal unless they were edited. carried: replaced_by in a lake's export.
create function rival_versions(s editable_stream, days int[])
returns table (day int, place int, t timestamptz, id uuid, payload uuid, replaced_by uuid, record text, family text,
               series text, is_exception boolean, content uuid, carried uuid, version jsonb)
language sql stable set jit = off as $$
    select day, place, t, id, payload, replaced_by, record, coalesce(family, record), series,
           attributes -> 'RECURRENCE-ID' is not null, content,
           substring(attributes ->> 'replaced by' from '^x([0-9a-f]{32})$')::uuid,
           item_version(s.feed, coalesce(t_start, t), parent, attributes)
    from (select *, min(record || content::text collate "C") over kin <> max(record || content::text collate "C") over kin as differs
          from (select d.day, i.*
                from unnest(days) d(day)
                cross join lateral (
                    select row_number() over (order by t, id, payload)::int - 1 as place, t, id, payload, replaced_by,
                           t_start, parent, attributes,
                           -- Sidecars of different files can share an ID.
                           concat(id, mail_millis(t), case when s.kind = 'media' and links is null then attributes ->> 'fileName' end) as record,
                           item_family(s.feed, t, parent, attributes)::text as family,
                           case when s.feed = 'ics' then nullif(attributes ->> 'UID', '') end as series,
                           case when s.kind in ('event', 'task', 'note') then payload
                                when s.changes_id then id
                                else md5(concat(case when s.kind not in ('chat', 'media') then title end, e'\n', body))::uuid end as content
                    from stored_item
                    where shard_key = s.shard_key and stream = s.id and t between day_first(d.day) and day_last(d.day)) i) i
          window kin as (partition by coalesce(series, family, record) collate "C")) i
    where differs or replaced_by is not null or attributes -> 'replaced by' is not null
$$;

-- The versions on some days whose replaced_by must change, with its new value. docs/versions.md has the rules.
create function version_changes(s editable_stream, days int[])
returns table (day int, t timestamptz, id uuid, payload uuid, replaced_by uuid)
language sql stable set enable_nestloop = off set jit = off as $$
    with rivals as materialized (
        select * from rival_versions(s, days)
    ), members as materialized (
        select u.day, p.place, a.*
        from (select reading_id, day, n, members || ''::bytea as bits from support
              where shard_key = s.shard_key and stream = s.id and day = any (array(select distinct day from rivals)) offset 0) u
        join reading_ages(s.shard_key, s.id) a on a.reading = u.reading_id
        cross join lateral generate_series(coalesce(8 * (length(u.bits) - length(ltrim(u.bits, '\x00'))), 0),
                                           coalesce(8 * length(rtrim(u.bits, '\x00')), u.n) - 1) p(place)
        where exists (select from rivals) and (u.bits is null or get_bit(u.bits, p.place) = 1)
    ), sources as materialized (
        -- A lake's export has all versions, so it counts only for those that no other file has.
        select *, case when is_lake_export then carried end as settled
        from (select *, bool_and(is_lake_export) over (partition by day, place) as is_only_exported
              from rivals join members using (day, place)) r
        where is_only_exported or not is_lake_export
    ), reused as (
        select family from sources where settled is null and s.feed <> 'x'
        group by family, reading
        having count(distinct record) > 1
           and (s.feed <> 'ics' or count(distinct version -> 'start') > 1 or count(distinct version -> 'sequence') < count(distinct record))
    ), ranked as (
        select distinct on (day, place) *
        from (select day, place, id, record, family, content, version,
                     array[(version -> 'sequence')::float8,
                           case when bool_and(version -> 'modified' is not null) over kin then (version -> 'modified')::float8 else 0 end,
                           case when bool_and(exported is not null) over kin then exported else 0 end,
                           coalesce(imported, 0), coalesce(last_day, 0)] as rank
              from sources where settled is null
              window kin as (partition by family)) r
        order by day, place, rank desc
    ), newest as (
        select record, min(family) as family, (array_agg(id))[1] as id, max(rank) as rank, array_agg(version) as versions,
               array_agg(content) filter (where rank = top) as contents
        from (select *, max(rank) over (partition by record) as top from ranked) r
        group by record
    ), renamed as (
        select n.record, w.id
        from newest n
        join (select distinct on (family) * from newest order by family, rank desc, record) w using (family)
        where n.rank[:4] < w.rank[:4] and not exists (select from reused r where r.family = n.family)
          and exists (select from unnest(n.versions) a, unnest(w.versions) b where is_same_record(s.feed, a, b))
    ), edited as materialized (
        select r.day, r.place, coalesce(m.id, r.id) as winner
        from ranked r join newest n using (record) left join renamed m using (record)
        where m.id is not null or r.content <> all (n.contents)
    ), dropped as (
        -- A changed occurrence that only the files with an older version of its series have.
        select x.day, x.place, (array_agg(m.winner))[1] as winner
        from sources x
        left join (select series, reading, (array_agg(winner))[1] as winner
                   from sources left join edited using (day, place)
                   where not is_exception and settled is null and series is not null
                   group by series, reading
                   having count(winner) = count(*)) m using (series, reading)
        where x.is_exception
        group by x.day, x.place
        having count(m.winner) = count(*)
    )
    select r.day, r.t, r.id, r.payload, coalesce(e.winner, d.winner, c.settled)
    from rivals r
    left join edited e using (day, place)
    left join dropped d using (day, place)
    left join (select distinct day, place, settled from sources where settled is not null) c using (day, place)
    where r.replaced_by is distinct from coalesce(e.winner, d.winner, c.settled)
$$;

-- Chooses the versions of a stream again after some of its days have changed, or all if that is null.
-- Returns the stored day, the start and the end of the shown items that it has changed.
create function choose_versions(s editable_stream, days int[]) returns table (day int, t_start timestamptz, t_end timestamptz)
language plpgsql set jit = off set plan_cache_mode = force_custom_plan as $$
#variable_conflict use_column
declare
    changes record;
begin
    days := array(
        select d.day from item_day d
        where d.shard_key = s.shard_key and d.stream = s.id
          and (s.changes_day or (days is null or d.day = any (days)) and (d.n > d.keys or s.changes_id and case
              when s.feed = 'whatsapp' then exists (
                  select from item i
                  where i.shard_key = s.shard_key and i.stream = s.id and i.t between day_first(d.day) and day_last(d.day)
                    and i.attributes -> 'edited' is not null)
              else (select count(u.members) > 0 or bool_or(g.format = 'lake-export')
                    from support u join reading g on g.shard_key = s.shard_key and g.id = u.reading_id
                    where u.shard_key = s.shard_key and u.stream = s.id and u.day = d.day) end))
        union
        select greatest(floor(mail_millis(t) / 86400000.0), -2147483648)::int from item
        where shard_key = s.shard_key and stream = s.id and replaced_by is not null);
    if days = '{}' then
        return;
    end if;
    for changes in
        select c.day, jsonb_object_agg(concat(mail_millis(c.t), c.id, c.payload), c.replaced_by) as chosen
        from version_changes(s, days) c group by c.day
    loop
        update hidden_item set replaced_by = (changes.chosen ->> concat(mail_millis(t), id, payload))::uuid
        where shard_key = s.shard_key and stream = s.id and t between day_first(changes.day) and day_last(changes.day)
          and changes.chosen -> concat(mail_millis(t), id, payload) is not null;
        return query
        update item set replaced_by = (changes.chosen ->> concat(mail_millis(t), id, payload))::uuid
        where shard_key = s.shard_key and stream = s.id and t between day_first(changes.day) and day_last(changes.day)
          and changes.chosen -> concat(mail_millis(t), id, payload) is not null
        returning changes.day, coalesce(t_start, t), coalesce(t_end, t_start, t);
        update item_day d
        set keys = (select count(distinct (i.t, i.id)) from current_item i
                    where i.shard_key = s.shard_key and i.stream = s.id and i.t between day_first(d.day) and day_last(d.day))
        where d.shard_key = s.shard_key and d.stream = s.id and d.day = changes.day;
    end loop;
end
$$;

-- If all versions with an ID are replaced, this still returns one of them.
create or replace function item_shown(shard int, stream int, t timestamptz, id uuid) returns setof item
language sql stable as $$
    select *
    from (select * from item i
          where $3 <> '-infinity' and i.shard_key = $1 and i.stream = $2 and i.t = $3 and i.id = $4
          union all
          select * from item i
          where $3 = '-infinity' and i.shard_key = $1 and i.stream = $2 and i.t = '-infinity' and i.id = $4) i
    order by i.replaced_by is not null, i.t_start desc nulls last,
             case when i.t = '-infinity' then card_revision(i.attributes ->> 'REV') end desc nulls last,
             i.stated desc, i.payload desc
    limit 1
$$;

create temp table chosen_day on commit drop as
select distinct s.shard_key, s.id as stream, c.day from editable_stream s, choose_versions(s, null) c;

-- A hidden item came back when a later import had it under another ID.
with marked as (
    insert into removed_item (shard_key, id, stream, t, any_time, entry, kind, deleted, removed, options, formats)
    select r.shard_key, h.replaced_by, r.stream, r.t, false, r.entry, r.kind, false, r.removed, r.options, r.formats
    from removed_item r
    join hidden_item h using (shard_key, stream, t, id)
    cross join lateral item_shown(r.shard_key, r.stream, r.t, h.replaced_by) w
    where not r.deleted and h.replaced_by <> h.id and w.attributes -> 'RECURRENCE-ID' is not distinct from h.attributes -> 'RECURRENCE-ID'
      and extract(epoch from r.removed) < (
          select min(a.imported)
          from supported_items(array(select u from support u where u.shard_key = r.shard_key and u.stream = r.stream
                                       and r.t between day_first(u.day) and day_last(u.day))) i
          join reading_ages(r.shard_key, r.stream) a using (reading)
          where i.t = w.t and i.id = w.id)
    on conflict do nothing
    returning shard_key, stream, t, id
), moved as (
    delete from item where (shard_key, stream, t, id) in (select * from marked) returning *
), hidden as (
    insert into hidden_item select * from moved
), counted as (
    update item_day d set keys = keys - m.n
    from (select shard_key, stream, greatest(floor(mail_millis(t) / 86400000.0), -2147483648)::int as day, count(distinct (t, id)) as n
          from moved group by 1, 2, 3) m
    where (d.shard_key, d.stream, d.day) = (m.shard_key, m.stream, m.day)
    returning d.shard_key, d.stream, d.day
)
insert into chosen_day select * from counted;

update removed_item r set version = item_version(s.feed, coalesce(h.t_start, h.t), h.parent, h.attributes)
from editable_stream s
join hidden_item h on h.shard_key = s.shard_key and h.stream = s.id
where s.changes_id and (r.shard_key, r.stream, r.t, r.id) = (h.shard_key, h.stream, h.t, h.id);

-- Caches and indexes read these days again.
with generations as (
    update generation set gen = gen + 1 where shard_key in (select shard_key from chosen_day) returning shard_key, gen
), days as (
    update day_change d set gen = g.gen
    from chosen_day c join generations g using (shard_key)
    where (d.shard_key, d.stream, d.day) = (c.shard_key, c.stream, c.day)
)
insert into change (shard_key, gen, everything, days, cells) select shard_key, gen, true, '{}', '{}' from generations;
