-- A chat file is an item that came as part of a chat export but is no message: a picture, a document, a contact card,
-- or a page of an export that no reader parses.
--
--   select * from chat_file where shard_key = ?
--       The chat files, hidden ones too. Only those that are exclusive may be deleted along with messages.
--   select f.* from stored_item m, attached_files(m.shard_key, m.parent, m.attributes) f where ...
--       The chat files that messages refer to. Call it before the messages are deleted.
--
-- Sources are recorded when an import ends, and outlive the messages. An account export carries them in the attribute
-- chatFile. A photo's other items, such as its copy in Immich, are not considered; see photo_part.

-- One content that has a chat file. It holds no text.
-- name: see attachment_key; the nil UUID if the content has the item outside of chats.
-- certainty: whether the item is part of a chat there: 0 no, 1 probably, 2 yes.
-- conversations: those of the same export that refer to it.
create table chat_file_source (
    shard_key     int         not null,
    id            uuid        not null,
    stream        int         not null,
    t             timestamptz not null,
    content       uuid        not null,
    name          uuid        not null,
    certainty     int         not null,
    conversations uuid[]      not null,
    primary key (shard_key, id, stream, t, content, name)
);
create index chat_file_source_name on chat_file_source (name);

select fence_tables();

-- How a message names a file: by its innermost folder and its name.
create function attachment_key(folder text, name text) returns uuid language sql immutable as $$
    select md5(coalesce($1, '') || '/' || $2)::uuid
$$;

create function no_attachment_key() returns uuid language sql immutable as $$
    select '00000000-0000-0000-0000-000000000000'::uuid
$$;

create function item_day_of(t timestamptz) returns int language sql stable as $$
    select case when isfinite($1) then floor(extract(epoch from $1) / 86400)::int else -2147483648 end
$$;

-- Without the sources from which the item's kind was removed.
create view current_chat_file_source as
select c.*
from chat_file_source c
cross join lateral (
    select from reading r
    cross join lateral (
        -- The order forces the primary key. Without statistics, the planner would read all days of the reading.
        select day, reading_id from support u
        where u.shard_key = r.shard_key and u.stream = c.stream and (u.day, u.reading_id) >= (item_day_of(c.t), r.id)
        order by day, reading_id
        limit 1) u
    where r.shard_key = c.shard_key and r.content = c.content and u.day = item_day_of(c.t) and u.reading_id = r.id
    limit 1) supported;

-- elsewhere: it was also imported from outside of chats. exclusive: it is certain to have come only from chats.
-- A file that is neither is as private as a chat, but must not be deleted with one.
create view chat_file as
select c.*
from (select shard_key, stream, t, id, min(certainty) = 0 as elsewhere, min(certainty) = 2 as exclusive
      from current_chat_file_source
      group by shard_key, id, stream, t
      having bool_or(name <> no_attachment_key())) c
cross join lateral item_stored(c.shard_key, c.stream, c.t, c.id) stored;

-- Names repeat between exports. A file that no conversation is known to refer to therefore counts only if it is in a
-- folder and no other file has its name.
create function attached_files(shard int, conversation uuid, attributes jsonb) returns setof chat_file
language sql stable rows 1 as $$
    select distinct f.*
    from jsonb_path_query($3, '$.attachments[*]') a
    cross join lateral (
        select c.*, min(c.id::text) over () = max(c.id::text) over () as is_unique
        from (select * from chat_file_source where name = attachment_key(a ->> 'folder', a ->> 'name') offset 0) c
        where c.shard_key = $1) c
    cross join lateral (
        select * from chat_file f where f.shard_key = $1 and f.id = c.id and f.stream = c.stream and f.t = c.t offset 0) f
    where $2 = any (c.conversations) or c.conversations = '{}' and c.is_unique and a ->> 'folder' <> ''
$$;

-- This function and those below allow only hash joins, because the planner cannot estimate their rows.
-- The versions of items that some rows of support stand for. If keys are given, only those with such an attribute.
create function supported_items(supports support[], keys text[] default null)
returns table (reading uuid, stream int, t timestamptz, id uuid, parent uuid, attributes jsonb)
language sql stable set enable_nestloop = off set enable_mergejoin = off set jit = off as $$
    with numbered as materialized (
        select d.day, i.*
        from (select distinct shard_key, stream, day from unnest($1)) d
        cross join lateral (
            select stream, t, id, parent, attributes, row_number() over (order by t, id, payload)::int - 1 as place
            from stored_item
            where shard_key = d.shard_key and stream = d.stream and t between day_first(d.day) and day_last(d.day)) i
        where $2 is null or i.attributes ?| $2
    ), members as materialized (
        select u.reading_id, u.stream, u.day, p.place
        -- The concatenation decompresses the bitmap once.
        from (select reading_id, stream, day, members || ''::bytea as bits from unnest($1) offset 0) u
        cross join lateral (
            select generate_series(8 * b, 8 * b + 7) as place
            from generate_series(length(u.bits) - length(ltrim(u.bits, '\x00')), length(rtrim(u.bits, '\x00')) - 1) b
            where get_byte(u.bits, b) <> 0) p
        where get_bit(u.bits, p.place) = 1
    )
    select m.reading_id, stream, i.t, i.id, i.parent, i.attributes from numbered i join members m using (stream, day, place)
    union all
    select u.reading_id, stream, i.t, i.id, i.parent, i.attributes from numbered i join unnest($1) u using (stream, day)
    where u.members is null
$$;

-- The innermost archive around a path of an import report, or else its outermost folder. The parts of one download
-- from Meta count as one archive.
create function path_container(path text) returns text language sql immutable as $$
    select case when $1 ~ '(^|/)(facebook|instagram)-[^/]*!/(?!.*!/)' then 'meta!/'
                when strpos($1, '!/') > 0 then left($1, length($1) - length(split_part($1, '!/', -1)))
                else left($1, strpos($1, '/')) end
$$;

-- The innermost folder of such a path; empty at the top of an archive.
create function path_folder(path text) returns text language sql immutable as $$
    select split_part(split_part($1, '!/', -1), '/', -2)
$$;

-- What a path alone says about being part of a chat. Of a photo, only the innermost folder is known.
create function chat_path_certainty(path text) returns int language sql immutable as $$
    select case
        when $1 ~ '(?x) (^|/) (
              messages/(inbox|archived_threads|filtered_threads|message_requests|e2ee_cutover)/[^/]+/
                  (message_\d+\.|(photos|videos|audio|gifs|files)/)
            | direct_messages?(_group)?_media/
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
            | (json|html)/chat_history[./] | chat_media/ )' then 1
        else 0 end
$$;

-- The folders in which the chat export of a report's line has its files, and how certain any file there is to be one
-- of them. names: the files that the service has named, which are certain. A user's own folder can have the same name,
-- so unless the export is by itself, other files count only if there are no messages to tell them apart.
create function chat_folders(format text, path text, message text, lacks_messages boolean)
returns table (folder text, certainty int, names text) language sql immutable as $$
    select path_folder($2),
           case when around ~* 'whatsapp' and (name = '_chat.txt' and around ~* 'chat ?[-\u2013_]'
                                               or name ~* 'whatsapp' and starts_with(around, left(name, -4))) then 2
                else ($4 and (strpos($2, '!/') > 0 or name = '_chat.txt'))::int end,
           '^(00\d{6}-|[A-Z]{3}-\d{8}-WA\d{4})'
    from split_part($2, '/', -1) name, split_part($2, '/', -2) around
    where $1 = 'whatsapp' and around <> ''
    union all
    select unnest('{photos,files,video_files,voice_messages,round_video_messages,stickers,contacts}'::text[]),
           case when path_container($2) ~ '(Chat|Data)Export_\d[^/]*/$' then 2 else ($4 or $1 = 'document')::int end,
           '^([a-z]+_\d+@|contact_\d+\.vcard$)'
    where $1 = 'telegram' or $1 = 'document' and $3 like '%Telegram export is in the format HTML%'
    union all
    -- The videos of posts are named like those of messages.
    select folder, ($4 or $1 = 'document')::int,
           case folder when 'videos' then null when 'media' then '^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\.'
                       else '^(\d+_\d+_\d+_[no][_.]|\d{15,17}\.|audioclip)' end
    from unnest('{photos,videos,audio,gifs,files,media}'::text[]) folder
    where $1 = 'meta-messages' or $1 = 'document' and $3 like '%Instagram download is in the format HTML%'
$$;

-- Rates the items of some kinds in some imports. Without the kind chat it is faster, and errs towards privacy.
create function find_chat_files(shard int, imports uuid[], kinds text[]) returns setof chat_file_source
language sql stable strict set enable_nestloop = off set enable_mergejoin = off set jit = off as $$
    with lines as materialized (
        select row_number() over () as line, l.import_id, l.reading_id as reading, r.content, l.format, l.message, p.path,
               path_container(p.path) as container, r.left_out + r.deleted + r.rejected > 0 or r.partial or not r.complete
                   or 'chat' <> all ($3) as lacks_messages,
               -- A loose file has one reading, wherever it was found.
               case when strpos(l.path, '!/') = 0 and exists (
                   select from import_file o
                   where o.shard_key = $1 and o.reading_id = l.reading_id and o.path <> l.path offset 0) then 1 else 2 end as most
        from import_file l
        cross join lateral (select * from reading where shard_key = $1 and id = l.reading_id offset 0) r
        cross join lateral (select case when getdatabaseencoding() = 'UTF8' then replace(normalize(l.path), chr(160), ' ')
                                        else l.path end as path offset 0) p
        where l.shard_key = $1 and l.import_id = any ($2)
    ), supports as materialized (
        select u.support, r.reading, s.kind, r.format = 'lake-export' as is_export
        from (select distinct reading, format from lines) r
        cross join lateral (select u as support, stream from support u where shard_key = $1 and reading_id = r.reading offset 0) u
        join stream s on s.shard_key = $1 and s.id = u.stream and s.kind = any ($3) and s.kind <> 'fix'
    ), files as materialized (
        select row_number() over () as file, l.line, l.import_id, l.container, i.stream, i.t, i.id,
               coalesce(i.attributes ->> 'path', concat(i.attributes ->> 'folder', '/', i.attributes ->> 'fileName')) as path
        from supported_items(array(select support from supports where kind in ('media', 'document'))) i
        join lines l using (reading)
        where l.format <> 'lake-export' or not i.attributes ? 'chatFile' and not exists (
            select from chat_file_source c where c.shard_key = $1 and c.id = i.id and c.content = l.content offset 0)
    ), mentions as materialized (
        select l.import_id, l.container, attachment_key(a ->> 'folder', a ->> 'name') as name,
               array_agg(distinct i.parent) as conversations
        from supported_items(array(select support from supports where kind = 'chat'), '{attachments}') i
        join lines l using (reading)
        cross join jsonb_path_query(i.attributes, '$.attachments[*]') a
        where a ? 'folder' or l.format = 'whatsapp' and l.container = ''
        group by 1, 2, 3
    ), folders as materialized (
        select distinct l.import_id, l.container, f.* from lines l, chat_folders(l.format, l.path, l.message, l.lacks_messages) f
    ), paths as materialized (
        select *, path_folder(path) as folder, attachment_key(path_folder(path), split_part(path, '/', -1)) as name
        from (select line, file, import_id, container, path, true as is_usual from files
              union all
              -- A file that has a line of its own, and the archives around it, can be attachments too.
              select l.line, null, l.import_id, path_container(p), p, p ~* '\.(vcf|vcard|ics)$'
              from lines l, string_to_array(l.path, '!/') parts, generate_subscripts(parts, 1) n,
                   array_to_string(parts[:n], '!/') p
              where p !~ '\* \((photo|video|sound|document)\)$') p
    ), rated as materialized (
        select distinct on (p.line, p.file) p.line, p.file, p.name, coalesce(m.conversations, '{}') as conversations,
               case when m.name is not null or f.certainty = 2 or split_part(p.path, '/', -1) ~ f.names then 2
                    else greatest(chat_path_certainty(p.path), f.certainty * p.is_usual::int) end as certainty
        from paths p
        left join mentions m using (import_id, container, name)
        left join folders f using (import_id, container, folder)
        order by p.line, p.file, 5 desc, m.name
    ), attached_lines as materialized (
        select r.*, l.reading from rated r join lines l using (line) where r.file is null and r.certainty > 0
    ), found as (
        select f.line, f.id, f.stream, f.t, r.name, r.conversations,
               -- A page of Telegram in a folder that was renamed.
               case when f.path ~ '(^|/)messages\d*\.html$'
                         and (select body like 'Exported Data%' from item_shown($1, f.stream, f.t, f.id)) then 2
                    when f.path ~ '(^|/)message(s\d*|_\d+)\.html$' and l.message like '% is in the format HTML%'
                        then greatest(r.certainty, 1)
                    else greatest(r.certainty, a.certainty) end as certainty
        from files f
        join rated r using (line, file)
        join lines l using (line)
        left join attached_lines a using (line)
        union all
        select a.line, i.id, i.stream, i.t, a.name, a.conversations, a.certainty
        from supported_items(array(select support from supports
                                   where kind not in ('chat', 'call') and reading in (select reading from attached_lines))) i
        join attached_lines a using (reading)
        union all
        select l.line, i.id, i.stream, i.t, m[2]::uuid, string_to_array(ltrim(m[3], ':'), ':')::uuid[], m[1]::int
        from supported_items(array(select support from supports where is_export and kind <> 'chat'), '{chatFile}') i
        join lines l using (reading)
        cross join regexp_matches(translate(i.attributes ->> 'chatFile', 'ghijklmnop', '0123456789'),
                                  '([012]):([0-9a-f]{32})((?::[0-9a-f]{32})*)', 'g') m
    )
    select $1, f.id, f.stream, f.t, l.content, f.name, max(least(f.certainty, l.most)), max(f.conversations)
    from found f
    join lines l using (line)
    group by f.id, f.stream, f.t, l.content, f.name
$$;

-- The attribute chatFile of an item in an export, or null. It has letters for digits, so that no part of it is masked.
create function chat_file_attribute(shard int, stream int, t timestamptz, id uuid) returns table (attribute jsonb)
language sql stable as $$
    select jsonb_build_object('chatFile', translate(
               string_agg(distinct certainty || ':' || array_to_string(name || conversations, ':'), ','),
               '0123456789-', 'ghijklmnop'))
    from current_chat_file_source c
    where c.shard_key = $1 and c.id = $4 and c.stream = $2 and c.t = $3
    having bool_or(name <> no_attachment_key())
$$;

-- Records the chat files of imports that have ended, and the other sources of the chat files among their items.
create function record_chat_files(shard int, imports uuid[]) returns void
language sql set enable_nestloop = off set enable_mergejoin = off set jit = off as $$
    select pg_advisory_xact_lock(hashtextextended('chat files', $1));

    delete from chat_file_source
    where shard_key = $1 and name = no_attachment_key()
      and content in (select content from import_file where shard_key = $1 and import_id = any ($2) and format <> 'lake-export');

    -- A known file stays one when it is read again without its message.
    insert into chat_file_source as c
    select distinct $1, id, stream, t, content, case when certainty = 0 then no_attachment_key() else name end, certainty,
           conversations
    from (select id, stream, t, content, name, f.conversations,
                 greatest(f.certainty, (k.id is not null)::int) as certainty,
                 max(greatest(f.certainty, k.certainty)) over (partition by id, stream, t, content) as best,
                 rank() over (partition by id, stream, t, content,
                                           (f.certainty > 0 or k.id is not null) and name <> no_attachment_key()
                              order by f.certainty, name) as rank
          from find_chat_files($1, $2, array(select kind from stream where shard_key = $1 union select 'chat')) f
          left join (select * from chat_file_source where shard_key = $1) k using (id, stream, t, content, name)) f
    where best > 0 and (rank = 1 or certainty > 0 and name <> no_attachment_key())
    on conflict on constraint chat_file_source_pkey do update
    set certainty = excluded.certainty,
        conversations = array(select distinct unnest(c.conversations || excluded.conversations) order by 1);

    -- The attribute only serves to carry the sources.
    update item set attributes = nullif(attributes - 'chatFile', '{}'), stated = stated - 1
    where shard_key = $1 and attributes ? 'chatFile' and id in (select id from chat_file_source where shard_key = $1)
      and exists (select from import_file where shard_key = $1 and import_id = any ($2) and format = 'lake-export');
    update hidden_item set attributes = nullif(attributes - 'chatFile', '{}'), stated = stated - 1
    where shard_key = $1 and attributes ? 'chatFile' and id in (select id from chat_file_source where shard_key = $1)
      and exists (select from import_file where shard_key = $1 and import_id = any ($2) and format = 'lake-export');

    -- An account export without the attribute does not say where an item came from.
    with known as materialized (
        select * from chat_file_source where shard_key = $1
    ), days as (
        select stream, item_day_of(t) as day from known
        intersect
        select u.stream, u.day
        from import_file l
        cross join lateral (select * from support where shard_key = $1 and reading_id = l.reading_id offset 0) u
        where l.shard_key = $1 and l.import_id = any ($2)
    ), sources as materialized (
        select reading, stream, t, id
        from supported_items(array(
            select u.support
            from days d
            cross join lateral (select u as support from support u
                                where shard_key = $1 and stream = d.stream and day = d.day offset 0) u))
        where (id, stream, t) in (select id, stream, t from known)
    )
    insert into chat_file_source
    select $1, s.id, s.stream, s.t, r.content, no_attachment_key(), (r.format = 'lake-export')::int, '{}'
    from sources s
    join reading r on r.shard_key = $1 and r.id = s.reading
    where not exists (select from known k where (k.id, k.stream, k.t, k.content) = (s.id, s.stream, s.t, r.content))
      and r.id in (select l.reading_id
                   from import_file l
                   join import i on i.shard_key = $1 and i.id = l.import_id
                   where l.shard_key = $1 and i.status not in ('queued', 'running', 'waiting'))
    on conflict do nothing;
$$;

-- The chat files of some kinds that running imports have stored so far. The view has them once these have ended.
create function importing_chat_files(shard int, kinds text[]) returns table (stream int, t timestamptz, id uuid)
language sql stable as $$
    select stream, t, id
    from find_chat_files($1, (select array_agg(id) from import
                              where shard_key = $1 and status in ('queued', 'running', 'waiting')), $2)
    where certainty > 0
$$;

select record_chat_files(shard_key, array_agg(id)) from import where status in ('done', 'failed', 'cancelled') group by shard_key;
