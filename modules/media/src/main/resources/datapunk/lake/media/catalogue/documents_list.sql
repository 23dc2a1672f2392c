-- A page of documents, and the counts for the filters. $2, $3, $4: type, year and source, or null.
-- $5: the zone's offset in seconds. $6, $7: the cursor. $8: the limit. Of equal files, the earliest message's is shown.
with files as materialized (
    select d.item, d.t, d.number, d.stream, d.type, x.source, y.year, s.sent,
           coalesce(d.content, md5(concat(d.item, mail_millis(d.t), '.', d.number))::uuid) as content,
           coalesce(mail_millis(coalesce(s.sent, d.created)), -100000000000000) as position,
           coalesce(d.type = $2::text, true) as is_type, coalesce(y.year = $3::int, true) as is_year,
           coalesce(x.source = $4::text, true) as is_source
    from document_text d
    cross join lateral (select case when d.number > 0 then 'EMAIL'
        when exists (select from chat_file_source c where c.shard_key = $1 and c.id = d.item and c.certainty > 0 offset 0) then 'CHAT'
        else 'FILE' end as source offset 0) x
    cross join lateral (select nullif(case when d.message is null then d.t
        else (select m.t from item_shown($1, d.message_stream, d.message_t, d.message) m) end, '-infinity') as sent offset 0) s
    cross join lateral (
        select coalesce(extract(year from coalesce(s.sent, d.created) at time zone 'UTC' + $5::int * interval '1 second')::int, 0) as year) y
    where d.shard_key = $1 and d.type <> 'SCREENSHOT' and exists (select from item_shown($1, d.stream, d.t, d.item))
), chosen as materialized (
    select distinct on (content) * from files where is_type and is_year and is_source order by content, sent, item, number
), page as (
    select *, row_number() over (order by position desc, content desc) as n
    from chosen where (position, content) < ($6::bigint, $7::text::uuid)
    order by position desc, content desc
    limit $8::int + 1
)
select (select jsonb_agg(to_jsonb(p) order by n) from page p where n <= $8) as page,
       (select position || '_' || replace(content::text, '-', '') from page where n = $8 and exists (select from page where n > $8)) as next,
       (select count(*) from chosen) as total,
       (select jsonb_object_agg(lower(type), n)
        from (select type, count(distinct content) as n from files where is_year and is_source group by 1) c) as types,
       (select jsonb_object_agg(year, n)
        from (select year, count(distinct content) as n from files where is_type and is_source group by 1) c) as years,
       (select jsonb_object_agg(lower(source), n)
        from (select source, count(distinct content) as n from files where is_type and is_year group by 1) c) as sources
