-- A page of documents, and the counts for the filters. $2, $3, $4: type, year and source, or null.
-- $5: the zone's offset in seconds. $6, $7: the cursor. $8: the limit. Of equal files, the earliest message's is shown.
-- $9, $10: a period as UTC days, or null. $11, $12: the same days in the zone, for messages.
-- A file is plain if it has a hash, no copy, no chat message and no edited date. Plain files are only counted, and an index
-- has their order. Only the time of a message depends on the zone.
with edited as materialized (
    select d.*, e.day
    from (select distinct d.item, d.t, d.number, d.content
          from correction c, corrected_documents($1, c.value) d
          where c.shard_key = $1 and c.value ->> 'document' is not null and c.value ->> 'kind' = 'date-document') d
    cross join document_edit($1, d.item, d.t, d.number, d.content) e
    where e.day is not null
), special as materialized (
    select content from document_text where shard_key = $1 and content is not null group by 1 having count(*) > 1
    union all
    select content from edited where content is not null
), files as not materialized (
    select *, coalesce(date_part('year', coalesce(sent + $5::int * interval '1 second', named, created) at time zone 'UTC')::int, 0) as year,
           $9::timestamptz is null or coalesce(sent >= $11::timestamptz and sent < $12::timestamptz,
                                               coalesce(named, created) >= $9 and coalesce(named, created) < $10::timestamptz, false) as is_in_period
    from (select d.item, d.t, d.number, d.stream, d.type collate "C", d.named, d.created, d.content,
                 d.message is null and d.content is not null and d.content not in (select content from special) as is_plain,
                 case when d.number > 0 then 'EMAIL'
                      when exists (select from chat_file_source c where c.shard_key = $1 and c.id = d.item and c.certainty > 0) then 'CHAT'
                      else 'FILE' end collate "C" as source,
                 case when d.message is null then nullif(d.t, '-infinity')
                      when isfinite(d.message_t) then (
                          select m.t from item m
                          where (m.shard_key, m.stream, m.t, m.id) = ($1, d.message_stream, d.message_t, d.message) limit 1) end as sent
          from document_text d
          where d.shard_key = $1 and d.type <> 'SCREENSHOT') d
), grouped as (
    select type, year, source, count(*) filter (where other is null) as singles,
           array_agg(other) filter (where other is distinct from null) as others
    from (select type, year, source, case when not is_plain then (item, t, number, stream, sent, named, created, content) end as other
          from files f
          -- Files of their own have no time, so one pass through an index finds those that are shown.
          where case when not (is_in_period or (item, t, number) in (select item, t, number from edited)) then false
                     when isfinite(t)
                     then exists (select from item i where (i.shard_key, i.stream, i.t, i.id) = ($1, f.stream, f.t, f.item) offset 0)
                     else (stream, item) in (
                         select stream, id from item
                         where shard_key = $1 and t = '-infinity'
                           and stream = any (array(select id::int from stream where shard_key = $1 and feed in ('document', 'mail')))) end
          offset 0) f
    group by 1, 2, 3
), counted as materialized (
    select type, y.year, source, f.*, e.day,
           coalesce(type = $2::text, true) as is_type, coalesce(y.year = $3::int, true) as is_year,
           coalesce(source = $4::text, true) as is_source
    from grouped g
    cross join lateral (
        select item, t, number, stream, sent, named, created, 0 as singles,
               coalesce(content, md5(concat(item, mail_millis(t), '.', number))::uuid) as shared
        from unnest(g.others) as (item uuid, t timestamptz, number int, stream int,
                                  sent timestamptz, named timestamptz, created timestamptz, content uuid)
        union all
        select null, null, null, null, null, null, null, g.singles, null where g.singles > 0) f
    left join edited e using (item, t, number)
    cross join lateral (select coalesce(date_part('year', e.day at time zone 'UTC')::int, g.year) as year) y
    where $9 is null or e.day is null or (e.day >= $9 and e.day < $10)
), chosen as (
    (select distinct on (shared) item, t, number, stream, shared as content,
            document_position(coalesce(day, sent, named, created)) as position
     from counted
     where shared is not null and is_type and is_year and is_source
     order by shared, day, sent, named, item, number)
    union all
    (select item, t, number, stream, content, position
     from files f, lateral (select document_position(coalesce(nullif(t, '-infinity'), named, created)) as position) p
     where is_plain and is_in_period and (position, content) < ($6::bigint, $7::text::uuid)
       and position >= coalesce(mail_millis(least($9, $11)), -9223372036854775807)
       and position < coalesce(mail_millis(greatest($10, $12)), 9223372036854775807)
       and ($2 is null or type = $2) and ($3 is null or year = $3) and ($4 is null or source = $4)
       and case when isfinite(t)
                then exists (select from item i where (i.shard_key, i.stream, i.t, i.id) = ($1, f.stream, f.t, f.item) offset 0)
                else exists (select from item i where (i.shard_key, i.stream, i.t, i.id) = ($1, f.stream, '-infinity', f.item) offset 0) end
     order by position desc, content desc
     limit $8::int + 1)
), page as (
    select *, row_number() over (order by position desc, content desc) as n
    from (select * from chosen where (position, content) < ($6::bigint, $7::text::uuid)
          order by position desc, content desc
          limit $8::int + 1) c
)
select (select jsonb_agg(to_jsonb(p) order by n) from page p where n <= $8) as page,
       (select position || '_' || replace(content::text, '-', '') from page where n = $8 and exists (select from page where n > $8)) as next,
       (select coalesce(sum(singles), 0)::bigint + count(distinct shared) from counted where is_type and is_year and is_source) as total,
       (select jsonb_object_agg(lower(type), n)
        from (select type, sum(singles) + count(distinct shared) as n from counted where is_year and is_source group by 1) c) as types,
       (select jsonb_object_agg(year, n)
        from (select year, sum(singles) + count(distinct shared) as n from counted where is_type and is_source group by 1) c) as years,
       (select jsonb_object_agg(lower(source), n)
        from (select source, sum(singles) + count(distinct shared) as n from counted where is_type and is_year group by 1) c) as sources
