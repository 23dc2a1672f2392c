-- A document, an email's attachment or a screenshot, with its extracted text. stream and t are those of the item.
-- number: the position among the email's attachments, or 0 for the item's own file.
-- type, state: see DocumentSummary. content: a hash of the file. created: the date that the file states.
-- text: masked by the rules of version masking, with a form feed between pages. Null if the item's body is the text.
-- scanned: the pages without a text layer. recognised: how many of them OCR has read, in these languages.
-- message: the first chat message with this file. preview: a JPEG of the first page, once it has been shown.
create table document_text (
    shard_key      int         not null,
    item           uuid        not null,
    t              timestamptz not null,
    number         int         not null,
    stream         int         not null,
    type           text        not null,
    bytes          bigint      not null,
    state          text        not null,
    content        uuid,
    created        timestamptz,
    pages          int         not null default 0,
    truncated      boolean     not null default false,
    scanned        int[]       not null default '{}',
    recognised     int         not null default 0,
    languages      text        not null default '',
    masking        int         not null default 0,
    message        uuid,
    message_stream int,
    message_t      timestamptz,
    text_hash      uuid,
    text           text,
    preview        bytea,
    primary key (shard_key, item, t, number)
) with (toast_tuple_target = 256);
create index document_text_state on document_text (state, shard_key, t, item);

-- languages: Tesseract's codes, joined by plus signs. page_millis: how long a page has recently taken.
create table ocr_setting (
    shard_key   int     primary key,
    enabled     boolean not null,
    languages   text    not null,
    page_millis int
);

-- The type of a file with this name and media type, or null if it is no document.
create function document_type(name text, media_type text) returns text language sql immutable as $$
    select case
        when $2 = 'application/pdf' or $1 ~* '\.pdf$' then 'PDF'
        when $2 ~ 'spreadsheet|ms-excel' or $1 ~* '\.(xls[xm]?|ods|[ct]sv)$' then 'SPREADSHEET'
        when $2 ~ 'presentation|ms-powerpoint' or $1 ~* '\.(pp[st][xm]?|odp)$' then 'PRESENTATION'
        when $2 ~ 'wordprocessing|opendocument|msword|/rtf|/epub' or $1 ~* '\.(doc[xm]?|odt|rtf|epub)$' then 'WORD'
        when $2 in ('text/plain', 'text/csv') and coalesce($1, '') !~* '\.(js|css|asc|sig)$' or $1 ~* '\.(txt|md)$' then 'TEXT'
    end
$$;

-- The text goes in the transaction that deletes its item. The check waits for the commit, because hiding or
-- rewriting an item deletes its row too.
create function document_text_forget() returns trigger language plpgsql set search_path from current as $$
begin
    delete from document_text d
    where d.item = old.id and d.t = old.t and d.shard_key = old.shard_key
      and not exists (select from item_stored(d.shard_key, d.stream, d.t, d.item));
    return null;
end
$$;

create constraint trigger document_text_forget after delete on item initially deferred for each row
    when (old.attributes ?| '{attachments,bytes}') execute function document_text_forget();
create constraint trigger document_text_forget after delete on hidden_item initially deferred for each row
    when (old.attributes ?| '{attachments,bytes}') execute function document_text_forget();

-- The days of existing lakes are read again, which finds their documents.
update media_state set gen = 0;

select fence_tables();
