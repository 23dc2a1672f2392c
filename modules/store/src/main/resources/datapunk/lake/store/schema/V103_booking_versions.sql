-- Bookings and orders have a version for each email or export that states them; see BookingVersions.
create or replace view editable_stream as
select shard_key, case when kind <> 'fix' then id::int end as id, kind, feed,
       feed in ('ics', 'x', 'whatsapp', 'meta', 'imessage') or kind in ('payment', 'booking', 'purchase') as changes_id,
       feed in ('ics', 'x') or kind in ('payment', 'booking', 'purchase') as changes_day
from stream
where kind in ('event', 'task', 'note', 'post', 'payment', 'booking') and feed <> 'x.likes'
   or kind = 'purchase' and feed in ('mail.orders', 'amazon')
   or kind = 'chat' and feed in ('whatsapp', 'meta', 'telegram', 'imessage', 'google.chat', 'google.voice')
   or kind in ('stay', 'place', 'memory') and feed = 'dawarich'
   or (kind, feed) in (('media', 'google.photos'), ('memory', 'polarsteps'), ('message', 'google.youtube.comments'),
                       ('workout', 'strava'));

create or replace function item_family(feed text, start timestamptz, parent uuid, attributes jsonb) returns uuid
language sql stable as $$
    select md5(case
        when $1 = 'ics' then nullif($4 ->> 'UID', '') || e'\n' || coalesce($4 ->> 'RECURRENCE-ID', '')
        when $1 in ('mail.bookings', 'mail.orders', 'wallet') then ($4 ->> 'series') || ' ' || concat($4 ->> 'leg')
        when $1 = 'imessage' then $4 ->> 'guid'
        when $1 = 'bank' then concat_ws(' ', $4 ->> 'account', $4 ->> 'currency', $4 ->> 'bookedOn', $4 ->> 'amount')
        when $1 in ('paypal', 'revolut') then concat_ws(' ', $4 ->> 'account', $4 ->> 'currency', mail_millis($2))
        when $1 = 'x' then substring(coalesce($4 #>> '{edit_info,edit,initialTweetId}',
                                              $4 #>> '{edit_info,initial,editTweetIds,0}') from '^[0-9]+$')
        when ($1 = 'whatsapp' or $1 = 'meta' and mail_millis($2) % 1000 <> 0) and not $4 ?| array['system', 'status']
            then concat_ws(' ', $3, mail_millis($2), chat_position($4), $4 ->> 'sender')
    end)::uuid
$$;

-- Whether the records of a feed are hidden, deleted and removed with their emails; see EmailRecords.
create function is_from_email(feed text) returns boolean language sql immutable as $$
    select $1 in ('mail.bookings', 'mail.orders')
$$;

-- The ID that the API gives an item with this stored time; see ItemId.
create function public_id(t timestamptz, id uuid) returns text language sql stable as $$
    select translate(encode(int8send(case when isfinite($1) then mail_millis($1) else 9223372036854775807 end)
                            || uuid_send($2), 'base64'), '+/', '-_')
$$;

-- The attributes of a confirmed booking or order, with the email that cancels it, or without one if that is null.
create function mark_cancelled(attributes jsonb, email text) returns jsonb language sql immutable as $$
    select case when $2 is not null then $1 || jsonb_build_object('status', 'cancelled', 'cancelledBy', $2)
                when $1 ? 'cancelledBy' then $1 - 'cancelledBy' || '{"status": "confirmed"}'
                else $1 end
$$;
