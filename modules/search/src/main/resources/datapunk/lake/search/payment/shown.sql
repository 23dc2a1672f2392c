-- The payments that are shown. $1 is the owner; $2 to $6 are the patterns, days, currency and account of the filter.
select p.*,
       ($2::text[] = '{}' or concat(p.amount, ' ', p.attributes ->> 'originalAmount', e'\n', p.title, ' ', p.body) ~ all ($2::text[]))
           and ($3::text is null or p.booked >= $3::text) and ($4::text is null or p.booked < $4::text)
           and ($5::text is null or p.currency = $5::text) and ($6::text is null or p.account = $6::text) as is_selected
from (
    select s.feed, i.t, i.id, i.title, i.body, i.attributes,
           i.attributes ->> 'amount' collate "C" as amount,
           coalesce(i.attributes ->> 'currency', 'XXX') collate "C" as currency,
           coalesce(i.attributes ->> 'bookedOn', to_char(i.t at time zone 'UTC', 'YYYY-MM-DD')) collate "C" as booked,
           coalesce(i.attributes ->> 'account', '') collate "C" as account
    from stream s
    cross join lateral (
        -- The same order as in item_shown.
        select distinct on (t, id) t, id, title, body, attributes
        from current_item
        where shard_key = $1 and stream = s.id::int and t > '-infinity'
        order by t, id, stated desc, payload desc
    ) i
    where s.shard_key = $1 and s.kind = 'payment'
) p
