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
    join item_day d on d.shard_key = $1 and d.stream = s.id and d.day > -2147483648
    -- Rows need sorting only on a day that has more of them than keys.
    cross join lateral (
        select t, id, title, body, attributes
        from current_item
        where d.n = d.keys and shard_key = $1 and stream = s.id::int and t between day_first(d.day) and day_last(d.day)
        union all
        (select distinct on (t, id) t, id, title, body, attributes
         from current_item
         where d.n <> d.keys and shard_key = $1 and stream = s.id::int and t between day_first(d.day) and day_last(d.day)
         order by t, id, stated desc, payload desc) -- as in item_shown
    ) i
    where s.shard_key = $1 and s.kind = 'payment'
) p
