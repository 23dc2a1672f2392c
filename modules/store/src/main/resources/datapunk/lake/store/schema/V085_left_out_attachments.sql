-- The attachment_key of each file that a message names which the user has left out. In an iPhone backup, nothing else
-- tells an attachment from the user's own files.
alter table reading add column left_out_attachments uuid[] not null default '{}';

-- Adds these files to the mentions.
create or replace function find_chat_files(shard int, imports uuid[], kinds text[]) returns setof chat_file_source
language sql stable strict set enable_nestloop = off set enable_mergejoin = off set jit = off as $$
    with lines as materialized (
        select row_number() over () as line, l.import_id, l.reading_id as reading, r.content, l.format, l.message, p.path,
               r.left_out_attachments,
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
        select import_id, container, name, array_agg(distinct parent) filter (where parent is not null) as conversations
        from (select l.import_id, l.container, attachment_key(a ->> 'folder', a ->> 'name') as name, i.parent
              from supported_items(array(select support from supports where kind = 'chat'), '{attachments}') i
              join lines l using (reading)
              cross join jsonb_path_query(i.attributes, '$.attachments[*]') a
              where a ? 'folder' or l.format = 'whatsapp' and l.container = ''
              union all
              select import_id, container, unnest(left_out_attachments), null from lines) m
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
