-- named: the date in the file's name. name_due: whether the name is still to be read, as all existing ones are.
alter table document_text
    add column named    timestamptz,
    add column name_due boolean not null default true;

create index document_text_name_due on document_text (shard_key)
    where name_due and t = '-infinity' and type <> 'SCREENSHOT';

drop index document_text_position;
create index document_text_position
    on document_text (shard_key, document_position(coalesce(nullif(t, '-infinity'), named, created)), content)
    where message is null and content is not null;

-- The correction of a document has its public ID, and the hash of its file if that was known.
create index correction_document on correction (shard_key, (value ->> 'document')) where value ->> 'document' is not null;
create index correction_content on correction (shard_key, (value ->> 'content')) where value ->> 'content' is not null;

-- The public ID of a document; see DocumentId.
create function document_id(item uuid, t timestamptz, number int) returns text language sql stable as $$
    select translate(encode(int8send(case when isfinite($2) then mail_millis($2) else 9223372036854775807 end)
                            || uuid_send($1), 'base64'), '+/', '-_')
           || case when $3 > 0 then '.' || $3::text else '' end
$$;

-- The key of the document with a public ID.
create function document_key(id text) returns table (item uuid, t timestamptz, number int) language sql stable as $$
    select substr(hex, 17)::uuid, photo_time(('x' || left(hex, 16))::bit(64)::bigint),
           coalesce(nullif(substr($1, 34), '')::int, 0)
    from (select encode(decode(translate(left($1, 32), '-_', '+/'), 'base64'), 'hex') as hex) h
$$;

-- The documents to which a correction applies: the one that it names, and those with the same bytes.
create function corrected_documents(shard int, correction jsonb)
returns table (item uuid, t timestamptz, number int, stream int, content uuid) language sql stable rows 2 as $$
    select d.item, d.t, d.number, d.stream, d.content
    from document_key($2 ->> 'document') k,
         lateral (select * from document_text where (item, t, number, shard_key) = (k.item, k.t, k.number, $1) offset 0) d
    union
    select item, t, number, stream, content from document_text where shard_key = $1 and content = ($2 ->> 'content')::uuid
$$;

-- The title and the date that the user has given to a document or to a copy of it. The latest of each applies, and an
-- empty one is none. A date is noon in UTC, as in document_text.
create function document_edit(shard int, item uuid, t timestamptz, number int, content uuid)
returns table (title text, day timestamptz) language sql stable as $$
    select nullif((array_agg(value ->> 'name' order by number desc) filter (where value ->> 'kind' = 'name-document'))[1], ''),
           (nullif((array_agg(value ->> 'date' order by number desc) filter (where value ->> 'kind' = 'date-document'))[1], '')
            || 'T12:00Z')::timestamptz
    from (select number, value from correction where shard_key = $1 and value ->> 'document' = document_id($2, $3, $4)
          union all
          select number, value from correction where shard_key = $1 and value ->> 'content' = $5::text) c
$$;

-- The titles of the first attachments of an email, for search. Null if none has one.
-- An email is indexed again only if a text changes, so the content of an attachment without text must not count.
create function attachment_titles(shard int, item uuid, t timestamptz, files int) returns text[]
language sql stable set jit = off as $$
    select array_agg(e.title order by n)
    from generate_series(1, $4) n
    left join lateral (select content from document_text d
                       where (d.item, d.t, d.number, d.shard_key) = ($2, $3, n, $1) and text is not null offset 0) d on true
    cross join document_edit($1, $2, $3, n, d.content) e
    having count(e.title) > 0
$$;
