-- A page of the plays of stream $2 after time $3 and ID $4, and before $5; $6: the limit; $7: the wanted media.
-- It has the columns of items.sql, with only the values that counting needs.
select i.id, 'watch', (select feed from stream where shard_key = $1 and id = $2::int),
       i.t, i.t_end, null::uuid, null::text, left(i.title, 300),
       case when i.medium <> '"music"' then left(i.body, 300) end,
       case when i.people is not null then array[left(i.people[1], 300)] end, null::text[], null::text[],
       case when i.medium is null then (i.attributes - array['subtitles', 'title', 'titleUrl'])::text
            when i.attributes ? 'additional_info' then
                jsonb_build_object('medium', i.medium, 'trackMs', i.attributes -> 'trackMs', 'additional_info', jsonb_build_object(
                    'submission_client', i.attributes #> '{additional_info,submission_client}'))::text
            else '{"medium":' || i.medium::text || '}' end,
       i.t
from (select distinct on (i.t, i.id) i.t, i.id, i.t_end, i.title, i.body, i.people, i.attributes, i.attributes -> 'medium' as medium
      from item i
      where i.shard_key = $1 and i.stream = $2::int and i.t >= $3::timestamptz and i.t < $5::timestamptz
        and (i.t, i.id) > ($3::timestamptz, $4::uuid)
        and coalesce(i.attributes ->> 'medium', i.attributes ->> 'header') = any ($7::text[])
      order by i.t, i.id, i.stated desc, i.payload desc
      limit $6) i
order by i.t, i.id
