-- The sums by account, month and currency. Inserted: shown.sql. What the filter leaves out has no month.
select account, month, currency,
       coalesce(sum(amount) filter (where amount > 0), 0)::text,
       coalesce(sum(amount) filter (where amount <= 0), 0)::text,
       count(amount),
       count(*) filter (where is_pending)
from (
    select account, currency, is_pending,
           case when is_selected then left(booked, 7) end as month,
           -- An edited export can have any text as its amount.
           case when is_selected and not is_pending and amount ~ '^-?[0-9]+(\.[0-9]+)?$' then amount::numeric end as amount
    from (select account, currency, booked, amount, is_selected, attributes @> '{"status": "pending"}' as is_pending
          from (%s) p
          offset 0) p
    where amount is not null
    offset 0
) p
group by account, month, currency
