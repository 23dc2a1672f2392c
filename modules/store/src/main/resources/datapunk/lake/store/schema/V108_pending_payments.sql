-- A pending payment is joined with one booked payment, and not with all of its account, name and time. See V101.
create or replace function payment_changes(s editable_stream)
returns table (day int, t timestamptz, id uuid, payload uuid, replaced_by uuid)
language sql stable set enable_nestloop = off set jit = off as $$
    with payments as materialized (
        select i.t, i.id, i.payload, i.replaced_by, i.title collate "C" as title, a.amount collate "C" as amount,
               concat_ws(' ', a.account, a.currency) collate "C" as account, concat(a."bookedOn") collate "C" as booked_on,
               a.status is not distinct from 'pending' as is_pending, i.t_end is not null as is_all_day,
               concat(a.bank) collate "C" as bank, concat_ws(' ', a.format, a.bank) collate "C" as origin
        from stored_item i,
             jsonb_to_record(i.attributes) a(account text, bank text, currency text, "bookedOn" text, status text, format text, amount text)
        where i.shard_key = s.shard_key and i.stream = s.id and isfinite(i.t)
    ), statements as materialized (
        select account, booked_on, is_pending, origin, bank, count(distinct id) as entries
        from payments
        where account in (select account from payments group by account having min(origin) <> max(origin))
        group by account, booked_on, is_pending, origin, bank
    ), beaten_statements as materialized (
        -- One format names the bank by its BIC and another by its national code, so only codes of one length are compared.
        select distinct on (account, booked_on, is_pending, l.origin) account, booked_on, is_pending, l.origin, w.origin as winner
        from statements l join statements w using (account, booked_on, is_pending)
        where (w.entries, l.origin) > (l.entries, w.origin)
          and (l.bank = w.bank or length(l.bank) <> length(w.bank) or (l.bank ~ '^[0-9]') <> (w.bank ~ '^[0-9]'))
        order by account, booked_on, is_pending, l.origin, w.entries desc, w.origin
    ), rivals as materialized (
        select *, dense_rank() over (partition by account, booked_on, is_pending, origin, amount order by lower(title), id) as place
        from payments
        where (account, booked_on) in (select account, booked_on from beaten_statements)
    ), beaten as materialized (
        select distinct on (l.t, l.id, l.payload) l.t, l.id, l.payload, coalesce(same.id, twin.id, l.id) as winner
        from rivals l
        join beaten_statements b using (account, booked_on, is_pending, origin)
        left join rivals same on (same.id, same.origin) = (l.id, b.winner)
        left join rivals twin on (twin.account, twin.booked_on, twin.is_pending, twin.origin, twin.amount, twin.place)
                               = (l.account, l.booked_on, l.is_pending, b.winner, l.amount, l.place)
    ), counted as not materialized (
        select * from payments p where not exists (select from beaten b where (b.t, b.id, b.payload) = (p.t, p.id, p.payload))
    ), moved as (
        -- Two exports can give one payment different times.
        select id, max(t) as latest from counted group by id having min(t) <> max(t)
    ), booked as not materialized (
        select * from counted where not is_pending and exists (select from payments where is_pending)
    ), settled as (
        -- A day alone says too little, so without a time of day the amounts must be equal too.
        select distinct on (p.id) p.id, coalesce(b.id, p.id) as winner
        from counted p
        join (select account, max(t) as latest from booked group by account) a using (account)
        left join (select distinct on (account, title, t, k.amount) account, title, t, k.amount, id
                   from booked, lateral (values ('any'), ('=' || booked.amount)) k(amount)
                   order by account, title, t, k.amount, id) b
            on (b.account, b.title, b.t, b.amount) = (p.account, p.title, p.t, case when p.is_all_day then '=' || p.amount else 'any' end)
        where p.is_pending and (b.id is not null or a.latest > p.t + interval '240 hours')
        order by p.id, b.id
    )
    select floor(mail_millis(t) / 86400000.0)::int, t, id, payload, winner
    from (select p.t, p.id, p.payload, p.replaced_by, coalesce(b.winner, d.winner, m.id) as winner
          from payments p
          left join beaten b using (t, id, payload)
          left join settled d on d.id = p.id
          left join moved m on m.id = p.id and m.latest <> p.t) chosen
    where replaced_by is distinct from winner
$$;
