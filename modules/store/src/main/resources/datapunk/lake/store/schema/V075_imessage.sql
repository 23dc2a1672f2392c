-- The versions of an iMessage have the same GUID. Two devices may give it different times.
create or replace view editable_stream as
select shard_key, case when kind <> 'fix' then id::int end as id, kind, feed,
       feed in ('ics', 'x', 'whatsapp', 'meta', 'imessage') as changes_id, feed in ('ics', 'x') as changes_day
from stream
where kind in ('event', 'task', 'note', 'post') and feed <> 'x.likes'
   or kind = 'chat' and feed in ('whatsapp', 'meta', 'telegram', 'imessage', 'google.chat', 'google.voice')
   or kind in ('stay', 'place', 'memory') and feed = 'dawarich'
   or (kind, feed) in (('media', 'google.photos'), ('memory', 'polarsteps'), ('message', 'google.youtube.comments'),
                       ('workout', 'strava'));

create or replace function item_family(feed text, start timestamptz, parent uuid, attributes jsonb) returns uuid
language sql stable as $$
    select md5(case
        when $1 = 'ics' then nullif($4 ->> 'UID', '') || e'\n' || coalesce($4 ->> 'RECURRENCE-ID', '')
        when $1 = 'imessage' then $4 ->> 'guid'
        when $1 = 'x' then substring(coalesce($4 #>> '{edit_info,edit,initialTweetId}',
                                              $4 #>> '{edit_info,initial,editTweetIds,0}') from '^[0-9]+$')
        when ($1 = 'whatsapp' or $1 = 'meta' and mail_millis($2) % 1000 <> 0) and not $4 ?| array['system', 'status']
            then concat_ws(' ', $3, mail_millis($2), chat_position($4), $4 ->> 'sender')
    end)::uuid
$$;

-- In iMessage, Google Chat and Google Voice, the newest copy also decides a message's conversation, reactions and status.
create or replace function rival_versions(s editable_stream, days int[])
returns table (day int, place int, t timestamptz, id uuid, payload uuid, replaced_by uuid, record text, family text,
               series text, is_exception boolean, content uuid, carried uuid, version jsonb)
language sql stable set jit = off as $$
    select day, place, t, id, payload, replaced_by, record, coalesce(family, record), series,
           attributes -> 'RECURRENCE-ID' is not null, content,
           substring(attributes ->> 'replaced by' from '^x([0-9a-f]{32})$')::uuid,
           item_version(s.feed, coalesce(t_start, t), parent, attributes)
    from (select *, min(record || content::text collate "C") over kin <> max(record || content::text collate "C") over kin as differs
          from (select d.day, i.*
                from unnest(days) d(day)
                cross join lateral (
                    select row_number() over (order by t, id, payload)::int - 1 as place, t, id, payload, replaced_by,
                           t_start, parent, attributes,
                           -- Sidecars of different files can share an ID.
                           concat(id, mail_millis(t), case when s.kind = 'media' and links is null then attributes ->> 'fileName' end) as record,
                           item_family(s.feed, t, parent, attributes)::text as family,
                           case when s.feed = 'ics' then nullif(attributes ->> 'UID', '') end as series,
                           case when s.kind in ('event', 'task', 'note') then payload
                                when s.feed in ('imessage', 'google.chat', 'google.voice') then md5(jsonb_build_array(
                                    body, parent, attributes -> 'reactions', attributes -> 'status')::text)::uuid
                                when s.changes_id then id
                                else md5(concat(case when s.kind not in ('chat', 'media') then title end, e'\n', body))::uuid end as content
                    from stored_item
                    where shard_key = s.shard_key and stream = s.id and t between day_first(d.day) and day_last(d.day)) i) i
          window kin as (partition by coalesce(series, family, record) collate "C")) i
    where differs or replaced_by is not null or attributes -> 'replaced by' is not null
$$;

-- Adds the attachments of Apple's Messages, Google Chat and Google Voice.
create or replace function chat_path_certainty(path text) returns int language sql immutable as $$
    select case
        when $1 ~ '(?x) (^|/) (
              messages/(inbox|archived_threads|filtered_threads|message_requests|e2ee_cutover)/[^/]+/
                  (message_\d+\.|(photos|videos|audio|gifs|files)/)
            | direct_messages?(_group)?_media/
            | (DM|Space)[ ][-\w]{11}/File-
            | (Calls|Spam)/([^/]*-[ ](Text|Voicemail|Recorded)|Group[ ]Conversation)[ ]-[ ]\d{4}-
            | ((Chat|Data)Export_\d[^/]*|chats/chat_\d+)/(messages\d*\.html$|(photos|files|contacts|stickers)/)
            | (photos|video_files|voice_messages|round_video_messages)/[a-z]+_\d+@\d\d-\d\d-\d{4}_ )' then 2
        when $1 ~ '(?x) (^|/) (
              [A-Z]{3}-\d{8}-WA\d{4} | \d{8}-(PHOTO|VIDEO|AUDIO|STICKER|GIF)- | [\d-]{11}(PHOTO|VIDEO|AUDIO)-\d{8}\.
            | _chat\.txt$ | WhatsApp[ -]Chat[ ][^/]*(\.txt|/[^/]+)$ | (sms|calls)-\d{8,}\.xml$
            | (photos|videos|audio|gifs)/(\d+_\d+_\d+_[no][_.]|\d{15,17}\.|audioclip)
            | messages/(inbox|archived_threads|filtered_threads|message_requests|e2ee_cutover|c\d{15,})/
            | messages/\d+\.html$ | html/messages\.htm$ | direct-messages?(-[a-z0-9]+)*\.js$
            | (Chat|Data)Export_\d[^/]*/(result\.json|lists/chats\.html)$
            | Google[ ]Chat/Groups/ | Hangouts/Hangouts\.json$ | Voice/(Calls|Spam)/
            | Attachments/[0-9a-f]{2}/\d\d/ | at_\d+_[0-9A-F-]{36}/
            | ^[0-9A-F]{8}(-[0-9A-F]{4}){3}-[0-9A-F]{12}/[^/]+\.(jpe?g|JPE?G|heic|HEIC|png|PNG|gif|GIF|mov|MOV|mp4|MP4|m4a|amr)$
            | (json|html)/chat_history[./] | chat_media/ )' then 1
        else 0 end
$$;

-- The parts of a Takeout count as one archive too, because a message and its attachment can be in different ones.
create or replace function path_container(path text) returns text language sql immutable as $$
    select case when $1 ~ '(^|/)(facebook|instagram)-[^/]*!/(?!.*!/)' then 'meta!/'
                when $1 ~ '(^|/)takeout-\d{8}T[^/]*!/(?!.*!/)' then 'takeout!/'
                when strpos($1, '!/') > 0 then left($1, length($1) - length(split_part($1, '!/', -1)))
                else left($1, strpos($1, '/')) end
$$;
