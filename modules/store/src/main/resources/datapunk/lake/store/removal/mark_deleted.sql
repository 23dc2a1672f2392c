-- Also marks the hidden items of some entries that are not in the lake now, because their import was undone.
-- The corrections of a photo are deleted with it, and so are the links that name a contact card by its public ID.
-- A correction of albums or favourites loses that photo, and keeps its others.
with marked as (
    select shard_key, id, stream, t, options, any_time, kind, deleted from removed_item where shard_key = ? and entry = any (?)
), updated as (
    update removed_item r set deleted = true
    from marked m
    where not m.deleted and (r.shard_key, r.id, r.stream, r.t, r.options) = (m.shard_key, m.id, m.stream, m.t, m.options)
), unlinked as (
    delete from correction c
    using marked m
    where m.kind = 'contact' and c.shard_key = m.shard_key and c.value ->> 'kind' in ('link-person', 'unlink-person')
      and translate(encode(int8send(9223372036854775807) || uuid_send(m.id), 'base64'), '+/', '-_')
          in (c.value ->> 'person', c.value ->> 'other')
), filings as (
    select m.shard_key, f.id, array_agg(distinct f.photo) as photos
    from marked m, photo_filings(m.shard_key) f
    where m.kind = 'media' and f.item = m.id and (m.any_time or m.t = photo_time(f.stored))
    group by 1, 2
), trimmed as (
    update correction c set value = jsonb_set(c.value, '{photos}', (c.value -> 'photos') - f.photos)
    from filings f
    where c.shard_key = f.shard_key and c.id = f.id and (c.value -> 'photos') - f.photos <> '[]'
), emptied as (
    delete from correction c
    using filings f
    where c.shard_key = f.shard_key and c.id = f.id and (c.value -> 'photos') - f.photos = '[]'
)
delete from correction c
using marked m, photo_edits(m.shard_key) e
where e.item = m.id and (m.any_time or m.t = photo_time(e.stored)) and c.shard_key = m.shard_key and c.id = e.id
