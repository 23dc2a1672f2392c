-- Takes some locations ($2) away from their former items, and returns those items. Whatever may have been made of the
-- wrong bytes is made again. A document's text is right, because its checksum has decided which file keeps the ID.
with wrong as (
    delete from media_file o
    using jsonb_to_recordset($2::jsonb) f(item uuid, former uuid, source uuid, entry bigint, start bigint, checksum uuid, digest uuid)
    where o.shard_key = $1 and (o.item, o.source, o.entry, o.start) = (f.former, f.source, f.entry, f.start)
    returning f.*, o.t
), moved_copies as (
    -- The key of a file's copy ends with its SHA-256.
    update media_file c set item = w.item, t = w.t, checksum = w.checksum
    from wrong w, media_source s
    where c.shard_key = $1 and c.item = w.former and s.shard_key = $1 and s.id = c.source and s.origin = 'copy'
      and starts_with(right(s.key, 64), replace(w.checksum::text, '-', ''))
      and not exists (select from media_file o where o.shard_key = $1 and o.item = w.item and o.source = c.source)
), email_copies as (
    delete from media_file c
    using wrong w, media_source s
    where c.shard_key = $1 and (c.item, c.t, c.digest) = (w.former, w.t, w.digest) and c.checksum is null
      and s.shard_key = $1 and s.id = c.source and s.origin = 'copy'
    returning c.source
), rewritten as (
    update media_source set dirty = true where shard_key = $1 and id in (select source from email_copies)
), copied_again as (
    update media_file set settled = false
    where shard_key = $1 and packing = 'packed' and item in (select former from wrong)
      and (source, entry, start) not in (select source, entry, start from wrong)
), thumbnails as (
    delete from thumbnail where shard_key = $1 and item in (select former from wrong)
), texts as (
    update document_text
    set state = case when number > 0 then 'PENDING' else state end, languages = '', recognised = 0, preview = null
    where shard_key = $1 and (item, t) in (select former, t from wrong) and (number > 0 or type = 'SCREENSHOT')
)
select former from wrong
