-- The first 4 MB of some items. Inserted: their query, whether texts are wanted, whether the user's stay is,
-- and the condition for their rows in document_text.
select i.n::int, i.stream, i.day, i.start, i.id,
       coalesce(v.payload, md5(i.payload || nullif(concat(i.text_hashes, e.title, mail_millis(e.day), a.titles,
                                                   i.attributes ->> 'cancelledBy'), ''))::uuid, i.payload),
       s.kind, s.feed,
       coalesce(i.attributes ?| array['allDay', 'floating', 'utcAssumed'], false),
       case when %2$s then coalesce(e.title, i.title, case when s.kind = 'stay' then i.attributes #>> '{location,name}' end) end,
       case when %2$s then coalesce(i.body, case when s.kind = 'stay' then i.attributes #>> '{location,address}' end) end,
       case when %2$s then i.people end,
       case when %2$s then i.links end,
       case when not %2$s then null
            when s.kind = 'contact' then v.lines
            when s.kind = 'media' then i.attributes ->> 'folder'
            when s.kind = 'payment' then ltrim(i.attributes ->> 'amount', '-')
            when e.title is not null then i.title
            when i.attributes ?| array['attachments', 'labels'] then
                (select string_agg(name #>> '{}', ', ')
                 from jsonb_array_elements(coalesce(to_jsonb(a.titles), '[]')
                                           || jsonb_path_query_array(i.attributes, '$.attachments[*].name')
                                           || jsonb_path_query_array(i.attributes, '$.labels[*].name')) name)
       end,
       st_x(i.point), st_y(i.point),
       case when %3$s then
           (select array[y.lon, y.lat]
            from (select * from stay where shard_key = $1 and t_start <= i.start order by t_start desc limit 1) y
            where y.t_end > i.start - interval '12 hours')
       end,
       i.is_cut,
       -- The import splits Gmail's labels at every comma, also within quotation marks.
       case when %2$s and i.attributes ? 'X-Gmail-Labels' then
                array(select (regexp_matches(joined, '"[^"]*"|[^,]+', 'g'))[1]
                      from (select string_agg(piece #>> '{}', ',') as joined
                            from jsonb_path_query(i.attributes, '$."X-Gmail-Labels"[*]') piece) pieces)
            when %2$s and i.attributes ? 'labels' then
                array(select name #>> '{}' from jsonb_path_query(i.attributes, '$.labels[*].name ? (@ != null)') name)
       end,
       coalesce(i.attributes ? 'attachments', false),
       case when s.kind = 'watch' then coalesce(i.attributes ->> 'medium', i.attributes ->> 'header') end,
       (s.feed = 'ics' and upper(i.attributes ->> 'STATUS') = 'CANCELLED'
        or s.kind in ('booking', 'purchase') and i.attributes ->> 'status' = 'cancelled') is true,
       case when %2$s and s.kind in ('message', 'chat', 'call') and jsonb_typeof(i.attributes) = 'object' then
           array(select lower(key) || ':' || value
                 from jsonb_each_text(i.attributes)
                 where value is not null and lower(key) in (
                     'service', 'direction', 'system', 'sender', 'senderaddress', 'addresses', 'from', 'in-reply-to',
                     'list-post', 'list-unsubscribe', 'mailing-list', 'x-beenthere', 'precedence', 'call', 'islocation'))
            when %2$s and s.kind = 'contact' and i.attributes ? 'isLocation' then array['islocation:true']
            when %2$s and s.kind = 'media' and i.attributes ? 'picture' then array['picture:' || (i.attributes ->> 'picture')]
            when %2$s and s.kind = 'watch' then
           array[concat('medium:', coalesce(i.attributes ->> 'medium', i.attributes ->> 'header')),
                 concat('timealternatives:', i.attributes ->> 'timeAlternatives'),
                 concat('client:', left(i.attributes #>> '{additional_info,submission_client}', 300)),
                 concat('trackms:', substring(i.attributes ->> 'trackMs' from '^[0-9]{1,12}$')),
                 concat('profile:', left(i.attributes ->> 'profile', 300)),
                 'background:' || is_background(s.feed, i.attributes, null)]
            when %2$s and s.kind = 'payment' then
           array(select key || ':' || (i.attributes ->> key)
                 from unnest('{amount,currency,status}'::text[]) key where i.attributes ->> key is not null)
            when %2$s and s.kind in ('booking', 'purchase') then
                array(select key || ':' || (i.attributes ->> key)
                      from unnest('{bookingType,localStart,localEnd,reference,amount,currency}'::text[]) key
                      where i.attributes ->> key is not null)
            when %2$s and is_about_places(s.kind, s.feed, i.attributes, i.body) then array['places:true']
            when %2$s and s.kind = 'document' and may_reveal_places(i.attributes, i.body) then array['positions:true']
            when %2$s and s.kind = 'web_visit' then array['background:' || is_background(s.feed, i.attributes, null)]
       end
       || case when %2$s and s.kind in ('call', 'watch', 'event') and i.t_end > i.start and isfinite(i.t_end)
               then array['millis:' || (1000 * extract(epoch from i.t_end - i.start))::bigint] end
       || case when %2$s and s.kind = 'document' and i.attributes ? 'possibleStatement' then array['statement:true'] end
       || case when %2$s and coalesce(e.day, e.created) is not null then array['date:' || mail_millis(coalesce(e.day, e.created))] end,
       case when %2$s and i.text_hashes is not null then
           array(select unnest(array[d.number::text,
                                     coalesce(a.titles[d.number],
                                              case when d.number > 0 then i.attributes -> 'attachments' -> d.number - 1 ->> 'name' end, ''),
                                     (d.pages > 0)::text, d.text])
                 from (select * from document_text d
                       where d.shard_key = $1 and d.item = any (i.text_items) and (d.number = 0 or d.t = i.t) and d.text is not null
                       order by d.number, d.item) d) end
from (
    select i.*,
           coalesce(i.t_start, nullif(i.t, '-infinity')) as start,
           case when i.geom is not null and geometrytype(i.geom) = 'POINT' then i.geom end as point,
           sum(i.bytes) over earlier - i.bytes as bytes_before,
           sum(i.bytes) over earlier >= 4000000 as is_cut
    from (select i.*, d.text_items, d.text_hashes,
                 case when %2$s then coalesce(octet_length(i.title), 0) + coalesce(octet_length(i.body), 0)
                                          + coalesce(pg_column_size(i.people), 0) + coalesce(pg_column_size(i.links), 0)
                           + coalesce(d.bytes, 0) else 0 end as bytes
          from (%1$s) i
          -- The texts of a document, of an email's attachments, or of the files of a screenshot.
          cross join lateral (
              select array_agg(d.item) as text_items, sum(octet_length(d.text)) as bytes,
                     string_agg(d.text_hash::text, '' order by d.number, d.item) as text_hashes
              from document_text d
              where %4$s and d.shard_key = $1
                and (d.number = 0 or d.t = i.t) and d.text is not null) d) i
    window earlier as (order by i.n, i.t, i.id rows unbounded preceding)
) i
cross join lateral (select kind, feed from stream where shard_key = $1 and id = i.stream limit 1) s
-- A contact is also found by what only its other versions say.
left join lateral (
    select md5(i.payload || string_agg(distinct o.payload::text, ''))::uuid as payload,
           string_agg(distinct line, e'\n') filter (where strpos(concat(i.title, e'\n', i.body), line) = 0) as lines
    from item o
    left join unnest(string_to_array(o.body, e'\n') || o.people) line on true
    where s.kind = 'contact' and o.shard_key = $1 and o.stream = i.stream and o.t = '-infinity' and o.id = i.id
      and o.payload <> i.payload
) v on true
-- The title and date of a document. Only those parts of its row count whose change puts it into the feed again.
left join lateral (
    select e.title, coalesce(e.day, d.named) as day, d.created
    from (select max(named) as named, max(created) filter (where text is not null) as created,
                 (array_agg(content) filter (where text is not null))[1] as content
          from document_text where (item, t, number, shard_key) = (i.id, '-infinity', 0, $1)) d
    cross join document_edit($1, i.id, '-infinity', 0, d.content) e
    where s.kind = 'document'
    offset 0
) e on true
cross join lateral (
    select case when s.feed = 'mail' and jsonb_typeof(i.attributes -> 'attachments') = 'array'
                 and exists (select from correction where shard_key = $1 and value ->> 'document' is not null)
                then attachment_titles($1, i.id, i.t, jsonb_array_length(i.attributes -> 'attachments')) end as titles
    offset 0
) a
where i.bytes_before < 4000000
order by i.n, i.t, i.id
