-- About 4 MB of items. Inserted: the table, and the query of the items after the previous page.
-- $2: stream; $3, $4: period; $5: ID of the previous item; $6: whether all versions are wanted;
-- Only for items without a time in their key: $7: whether the period is all time; $8: the IDs of its appointments;
-- $9: whether items are selected by their start instead.
with candidates as materialized (
    select t, id,
           sum(coalesce(octet_length(body), 0) + 4 * coalesce(pg_column_size(attributes), 0)
               + 2 * coalesce(pg_column_size(geom), 0))
               over (order by t, id rows between unbounded preceding and 1 preceding) as bytes_before
    from (%2$s limit 2000) c
), keys as (
    select distinct t, id from candidates where coalesce(bytes_before, 0) < 4000000
), versions as (
    select i.* from keys k
    join %1$s i on i.shard_key = $1 and i.stream = $2 and i.t = k.t and i.id = k.id
    where k.t <> '-infinity' and i.t between (select min(t) from keys) and (select max(t) from keys)
    union all
    select i.* from %1$s i
    where i.shard_key = $1 and i.stream = $2 and i.t = '-infinity'
      and i.id = any (array(select id from keys where t = '-infinity'))
), ranked as (
    -- The same order as in item_shown.
    select v.*, row_number() over (
               partition by t, id
               order by t_start desc nulls last,
                        case when t = '-infinity' then card_revision(attributes ->> 'REV') end desc nulls last,
                        stated desc, payload desc) as rank
    from versions v
)
select id, payload, parent, st_asewkb(geom, 'XDR') as shape,
       (extract(epoch from coalesce(t_start, nullif(t, '-infinity'))) * 1000)::bigint as starts,
       (extract(epoch from t_end) * 1000)::bigint as ends,
       coalesce(title, '') as title, coalesce(body, '') as body, coalesce(people, '{}') as people,
       coalesce(links, '{}') as links, coalesce(media, '{}') as media,
       (coalesce(attributes - 'replaced by', '{}') || coalesce(c.attribute, '{}')
        -- The letter keeps an import from masking the ID as a card number.
        || jsonb_strip_nulls(jsonb_build_object('replaced by', 'x' || replace(replaced_by::text, '-', ''))))::text as attributes
from ranked
left join chat_file_attribute($1, stream, t, id) c on true
where $6::boolean or rank = 1
order by t, id, payload
