-- A page of documents, and the counts for the filters. $2, $3, $4: type, year and source, or null.
-- $5: the zone's offset in seconds. $6, $7: the cursor. $8: the limit. Of equal files, the earliest message's is shown.
-- Files of their own have no time, so one pass through an index finds those that are shown.
with files as materialized (
    select item, t, number, stream, type, source, sent, content, coalesce(sent, created) as time,
           coalesce(date_part('year', coalesce(sent, created) at time zone 'UTC' + $5::int * interval '1 second')::int, 0) as year
    from (select d.item, d.t, d.number, d.stream, d.type collate "C", d.created,
                 coalesce(d.content, md5(concat(d.item, mail_millis(d.t), '.', d.number))::uuid) as content,
                 case when d.number > 0 then 'EMAIL'
                      when exists (select from chat_file_source c where c.shard_key = $1 and c.id = d.item and c.certainty > 0) then 'CHAT'
                      else 'FILE' end collate "C" as source,
                 nullif(case when d.message is null then d.t
                     else (select m.t from item_shown($1, d.message_stream, d.message_t, d.message) m) end, '-infinity') as sent
          from document_text d
          where d.shard_key = $1 and d.type <> 'SCREENSHOT'
            and case when isfinite(d.t)
                     then exists (select from item i where (i.shard_key, i.stream, i.t, i.id) = ($1, d.stream, d.t, d.item) offset 0)
                     else (d.stream, d.item) in (
                         select stream, id from item
                         where shard_key = $1 and t = '-infinity'
                           and stream = any (array(select id::int from stream where shard_key = $1 and feed in ('document', 'mail')))) end
          offset 0) d
), chosen as (
    select distinct on (content) item, t, number, stream, content, coalesce(mail_millis(time), -100000000000000) as position
    from files
    where coalesce(type = $2::text, true) and coalesce(year = $3::int, true) and coalesce(source = $4::text, true)
    order by content, sent, item, number
), page as (
    select *, row_number() over (order by position desc, content desc) as n
    from (select * from chosen where (position, content) < ($6::bigint, $7::text::uuid)
          order by position desc, content desc
          limit $8::int + 1) c
), counted as materialized (
    -- The files without a copy are counted together, so only copies have to be told apart for each filter.
    select type, year, source, shared, case when shared is null then count(*) else 0 end as singles,
           coalesce(type = $2, true) as is_type, coalesce(year = $3, true) as is_year, coalesce(source = $4, true) as is_source
    from (select *, case when content in (select content from files group by 1 having count(*) > 1) then content end as shared
          from files offset 0) f
    group by 1, 2, 3, 4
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
