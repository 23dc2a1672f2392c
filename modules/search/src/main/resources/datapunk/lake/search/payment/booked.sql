-- All booked payments, the earliest first. Inserted: shown.sql.
select mail_millis(t), id,
       case when attributes ? 'allDay' then 'DAY' when attributes ? 'utcAssumed' then 'WALL_CLOCK' else 'INSTANT' end,
       booked, feed, account, amount, currency, attributes ->> 'originalAmount', attributes ->> 'originalCurrency',
       coalesce(attributes ->> 'method', 'other'), coalesce(title, ''), left(coalesce(body, ''), 300),
       coalesce(attributes ->> 'Type', attributes ->> 'Typ', attributes ->> 'Art', ''),
       case when strpos(texts, '•••') > 0 then
           array(select distinct m[1] from regexp_matches(texts, '•••[A-Z0-9]{4}', 'g') m where m[1] <> account) end
from (select *, concat(title, body, attributes - 'account') as texts
      from (%s) p
      where is_selected and not attributes @> '{"status": "pending"}'
      offset 0) p
order by t, id
