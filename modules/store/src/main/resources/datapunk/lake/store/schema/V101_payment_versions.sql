-- A payment has several versions if its account was imported in two formats, or if it was pending in an earlier export.
create or replace view editable_stream as
select shard_key, case when kind <> 'fix' then id::int end as id, kind, feed,
       feed in ('ics', 'x', 'whatsapp', 'meta', 'imessage') or kind = 'payment' as changes_id,
       feed in ('ics', 'x') or kind = 'payment' as changes_day
from stream
where kind in ('event', 'task', 'note', 'post', 'payment') and feed <> 'x.likes'
   or kind = 'chat' and feed in ('whatsapp', 'meta', 'telegram', 'imessage', 'google.chat', 'google.voice')
   or kind in ('stay', 'place', 'memory') and feed = 'dawarich'
   or (kind, feed) in (('media', 'google.photos'), ('memory', 'polarsteps'), ('message', 'google.youtube.comments'),
                       ('workout', 'strava'));

create or replace function item_family(feed text, start timestamptz, parent uuid, attributes jsonb) returns uuid
language sql stable as $$
    select md5(case
        when $1 = 'ics' then nullif($4 ->> 'UID', '') || e'\n' || coalesce($4 ->> 'RECURRENCE-ID', '')
        when $1 = 'imessage' then $4 ->> 'guid'
        when $1 = 'bank' then concat_ws(' ', $4 ->> 'account', $4 ->> 'currency', $4 ->> 'bookedOn', $4 ->> 'amount')
        when $1 in ('paypal', 'revolut') then concat_ws(' ', $4 ->> 'account', $4 ->> 'currency', mail_millis($2))
        when $1 = 'x' then substring(coalesce($4 #>> '{edit_info,edit,initialTweetId}',
                                              $4 #>> '{edit_info,initial,editTweetIds,0}') from '^[0-9]+$')
        when ($1 = 'whatsapp' or $1 = 'meta' and mail_millis($2) % 1000 <> 0) and not $4 ?| array['system', 'status']
            then concat_ws(' ', $3, mail_millis($2), chat_position($4), $4 ->> 'sender')
    end)::uuid
$$;

create or replace function item_version(feed text, start timestamptz, parent uuid, attributes jsonb) returns jsonb
language sql stable as $$
    select jsonb_strip_nulls(jsonb_build_object(
        'family', item_family($1, $2, $3, $4),
        'start', mail_millis($2),
        'origin', case when $1 = 'ics' then left(md5(concat($4 ->> 'CREATED', $4 ->> 'calendar')), 4)
                       when $1 in ('bank', 'paypal', 'revolut') then concat_ws(' ', $4 ->> 'format', $4 ->> 'status') end,
        'sequence', coalesce(case $1 when 'ics' then whole_number($4 ->> 'SEQUENCE')
                                     when 'x' then mail_millis($2)
                                     when 'telegram' then whole_number($4 ->> 'edited_unixtime') end,
                             ($4 -> 'edited' is not null)::int),
        'modified', case $1 when 'ics' then card_revision($4 ->> 'LAST-MODIFIED')
                            when 'google.tasks' then card_revision($4 ->> 'updated')
                            when 'google.keep' then whole_number($4 ->> 'userEditedTimestampUsec')
                            when 'google.photos' then whole_number($4 #>> '{photoLastModifiedTime,timestamp}') end))
$$;

create or replace function is_same_record(feed text, a jsonb, b jsonb) returns boolean language sql immutable as $$
    select case
        when $1 in ('bank', 'paypal', 'revolut') then $2 -> 'origin' <> $3 -> 'origin'
        when $1 = 'ics' then $2 -> 'sequence' <> $3 -> 'sequence' or $2 -> 'start' is not distinct from $3 -> 'start'
                        or $2 -> 'modified' <> $3 -> 'modified' and $2 -> 'origin' = $3 -> 'origin'
        when $1 = 'x' then abs(whole_number($2 ->> 'start') - whole_number($3 ->> 'start')) < 86400000
        when $1 = 'whatsapp' then '1' in ($2 ->> 'sequence', $3 ->> 'sequence')
        else true
    end is true
$$;

-- The payments of a stream whose replaced_by must change, with its new value.
--
-- Formats word a payment differently, so its key differs between them. For each account and booking day, only the format
-- with the most entries counts. If a CSV file has two of a day's three payments and a CAMT file has all, the two are
-- replaced, each by a payment of the same amount if there is one. The result does not depend on the order of the imports.
create function payment_changes(s editable_stream)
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
        left join booked b on (b.account, b.title, b.t) = (p.account, p.title, p.t) and (not p.is_all_day or b.amount = p.amount)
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

alter function version_changes rename to edit_changes;

create function version_changes(s editable_stream, days int[])
returns table (day int, t timestamptz, id uuid, payload uuid, replaced_by uuid) language sql stable as $$
    select * from edit_changes(s, days) where s.kind <> 'payment'
    union all
    select * from payment_changes(s) where s.kind = 'payment'
$$;
